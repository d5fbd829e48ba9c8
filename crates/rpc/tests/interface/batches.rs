//! Batches of nothing but records, which are carried out together and answered as each would be alone.

use std::thread;

use plenary_rpc::{limits, view::ViewError};
use plenary_tests::{
    node::{Mood, Node},
    records::registration,
};
use serde_json::{Value, json};

use crate::{open, post};

fn submission(id: usize, params: &Value) -> Value {
    json!({ "jsonrpc": "2.0", "id": id, "method": "ledger_submitRecord", "params": params })
}

/// More than are verified at once: new ones, one that the ledger has, and wrong ones among them.
fn submissions(view: &Node) -> Vec<Value> {
    let params = |number: usize| {
        let file = registration(view.id(), &format!("org-{number:04}")).to_string();
        match number % 7 {
            2 => json!({ "record": file.replace("org-", "gro-") }),
            3 => json!([file, 1_000]),
            5 => json!({ "record": "no record" }),
            _ => json!({ "record": file }),
        }
    };
    (0..limits::RECORDS_AT_ONCE * 2 + 3).map(|number| submission(number, &params(number))).collect()
}

#[tokio::test(start_paused = true)]
async fn each_record_is_answered_as_it_is_alone() {
    let others = [
        None,
        Some(submission(99, &json!({ "recrod": "" }))),
        Some(json!({ "jsonrpc": "2.0", "id": "head", "method": "node_getVersion" })),
    ];
    for (mood, other) in [Mood::Well, Mood::Slow, Mood::Strict, Mood::Silent(ViewError::Full)]
        .into_iter()
        .map(|mood| (mood, None))
        .chain(others.map(|other| (Mood::Slow, other)))
    {
        let [together, alone] = [(); 2].map(|()| Node::with(1));
        let calls: Vec<Value> = submissions(&together).into_iter().chain(other).collect();
        together.feel(mood.clone());
        alone.feel(mood.clone());
        let (router, mut expected) = (open(&alone), Vec::new());
        for call in &calls {
            expected.push(post(&router, call.to_string()).await.body);
        }
        assert_eq!(expected[0]["result"]["state"], "final");
        assert_eq!(expected[2]["error"]["data"]["reason"], "bad_signature");
        assert_eq!(post(&open(&together), json!(calls).to_string()).await.body, json!(expected), "{mood:?}");
    }
}

#[tokio::test(start_paused = true)]
async fn an_id_is_answered_as_with_any_other_method() {
    let view = Node::with(1);
    let (router, params) = (open(&view), json!({ "record": "no record" }));
    for id in ["0", "-7", "18446744073709551615", "1e30", "1.5", "null", "true", "[1]", r#""a\"b""#, r#""\ud800""#] {
        let mut answers = Vec::new();
        for method in ["ledger_submitRecord", "node_getVersion"] {
            let call = format!(r#"{{"jsonrpc":"2.0","id":{id},"method":"{method}","params":{params}}}"#);
            let (alone, both) = (post(&router, call.clone()).await, post(&router, format!("[{call},{call}]")).await);
            answers.push((alone.status, alone.body["id"].clone(), both.status, both.body[1]["id"].clone()));
        }
        assert_eq!(answers[0], answers[1], "{id}");
    }
}

#[tokio::test(start_paused = true)]
async fn the_node_is_handed_records_together() {
    let view = Node::with(1);
    let calls = submissions(&view);
    post(&open(&view), json!(calls).to_string()).await;
    // Of each 32, those that are new and rightly signed.
    assert_eq!(view.handed(), [22, 23, 2]);
}

#[tokio::test(start_paused = true)]
async fn only_who_waits_for_a_lone_record_is_patient() {
    let calls = submissions(&Node::with(1));
    let (prompt, waiting) = (&calls[1], [&calls[3], &calls[10]]);
    for (body, patient) in [(json!(prompt), 0), (json!(waiting[0]), 1), (json!(waiting), 0)] {
        let view = Node::with(1);
        post(&open(&view), body.to_string()).await;
        assert_eq!((view.handed().len(), view.patient()), (1, patient));
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 2)]
async fn a_batch_goes_to_another_thread_and_a_lone_record_does_not() {
    let (view, here) = (Node::with(1), Some(thread::current().id()));
    view.feel(Mood::Slow);
    let (router, calls) = (open(&view), submissions(&view));
    let id = post(&router, calls[1].to_string()).await.body["result"]["id"].take();
    assert_eq!(view.seeker(), here);
    post(&router, json!([calls[1], calls[4]]).to_string()).await;
    assert_ne!(view.seeker(), here);
    let question = json!({ "jsonrpc": "2.0", "id": 1, "method": "ledger_getSubmission", "params": [id] });
    assert_eq!(post(&open(&view), question.to_string()).await.body["result"]["state"], "pending");
    assert_eq!(view.seeker(), here);
}

#[tokio::test(start_paused = true)]
async fn an_overloaded_node_turns_a_batch_away_unverified_and_takes_a_lone_record() {
    let view = Node::with(1);
    view.feel(Mood::Overloaded);
    let (router, calls) = (open(&view), submissions(&view));
    let answers = post(&router, json!(calls).to_string()).await.body;
    // The wrongly signed ones too: nobody has looked at them.
    for (number, call) in calls.iter().enumerate() {
        let (answer, error) = (&answers[number], &answers[number]["error"]["data"]);
        assert_eq!(answer["id"], call["id"]);
        assert_eq!((&error["reason"], &error["retry_after_ms"]), (&json!("queue_full"), &json!(1_000)), "{number}");
    }
    post(&router, calls[1].to_string()).await;
    assert_eq!(view.handed(), [1]);
}

#[tokio::test(start_paused = true)]
async fn records_that_take_too_long_are_given_up() {
    let view = Node::with(1);
    view.feel(Mood::Hanging);
    let calls = submissions(&view);
    let answers = post(&open(&view), json!(calls).to_string()).await.body;
    assert_eq!(answers.as_array().unwrap().len(), calls.len());
    // What was refused before the node was asked keeps its own answer.
    for (number, reason) in [(1, "timed_out"), (2, "bad_signature"), (calls.len() - 1, "timed_out")] {
        assert_eq!(answers[number]["error"]["data"]["reason"], reason, "{number}");
    }
}

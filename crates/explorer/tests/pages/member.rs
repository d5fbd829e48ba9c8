//! Somebody who has signed in at a node in memory, and fills in what its forms ask for.

use std::sync::Arc;

use axum::{Router, body::Body, http::Request};
use http_body_util::BodyExt as _;
use plenary_core::{MemberKey, Name};
use plenary_explorer::{Site, Workplace};
use plenary_office::{Office, Settings, peers::Peers};
use plenary_procedure::{state::Visibility, values::Pid};
use plenary_rpc::{
    challenge::Requester,
    documents::Documents,
    pending::PendingRecords,
    server::Rate,
    session::{Sessions, with_sessions},
    view::View as _,
};
use plenary_shelf::{Limits, Shelf};
use plenary_tests::{keys::secret, markup::Markup, node::Node, tables::rows::who};
use tempfile::TempDir;
use tower::ServiceExt as _;

use crate::form::{Control, Form};

const DAY_MS: u64 = 24 * 60 * 60 * 1_000;

struct Nobody;

impl Peers for Nobody {
    fn ask(&self, _: &Name, _: &[u8]) -> Vec<Option<Vec<u8>>> {
        Vec::new()
    }
}

pub(crate) struct Member {
    node: Arc<Node>,
    router: Router,
    documents: Arc<Documents>,
    requester: Requester,
    cookie: String,
    _folder: TempDir,
}

impl Member {
    /// Whom rows call so, if they have a key.
    pub(crate) fn sign_in(node: &Arc<Node>, name: &str) -> Option<Self> {
        let requester =
            Requester::parse(&Pid::parse(&who(name)).map_or_else(|| who(name), |it| format!("fg-dlt/{it}")))?;
        let key = requester.keys(&**node).unwrap().into_iter().next()?;
        let (folder, rate) = (TempDir::new().unwrap(), Rate { per_second: 100_000, burst: 100_000 });
        let limits = Limits { document: 1_000, quota: 1_000_000, reserve: 0 };
        let shelf = Arc::new(Shelf::open(&folder.path().join("shelf"), limits).unwrap());
        let documents = Arc::new(Documents::new(node.clone(), shelf, Visibility::Public, rate.into()).unwrap());
        let sessions = Arc::new(Sessions::new(node.clone(), "one", None).unwrap());
        let settings = Settings {
            folder: folder.path().join("office"),
            origin: "http://localhost".into(),
            sites: [].into(),
            organization: None,
            shared_with: None,
            sends_mail: false,
        };
        let site = Site::new(node.clone(), None).with(Workplace {
            view: node.clone(),
            sessions: Arc::clone(&sessions),
            documents: Arc::clone(&documents),
            pending: Arc::new(PendingRecords::open(&folder.path().join("pending"))),
            office: Arc::new(Office::new(node.clone(), None, settings)),
            peers: Arc::new(Nobody),
            readers_of_names: Visibility::Members,
            guests: Vec::new(),
        });
        let cookie = sessions.open(requester.clone(), key, "synthetic")?.split(';').next()?.to_owned();
        let router = with_sessions(site.pages(), sessions);
        Some(Self { node: node.clone(), router, documents, requester, cookie, _folder: folder })
    }

    /// The status and the page, for an address or for a form that is sent to it.
    pub(crate) async fn ask(&self, path: &str, form: Option<&Form>) -> (u16, String) {
        let request = if form.is_some() { Request::post(path) } else { Request::get(path) };
        let request = request.header("host", "localhost").header("origin", "http://localhost");
        let request = request.header("cookie", &self.cookie).body(Body::from(form.map_or_default(Form::sent)));
        let response = self.router.clone().oneshot(request.unwrap()).await.unwrap();
        let status = response.status().as_u16();
        (status, String::from_utf8_lossy(&response.into_body().collect().await.unwrap().to_bytes()).into_owned())
    }

    /// The page that has to be there, and sound.
    pub(crate) async fn page(&self, path: &str, form: Option<&Form>) -> String {
        let (status, page) = self.ask(path, form).await;
        assert_eq!((status, Markup::read(&page).problems()), (200, Vec::new()), "{path}: {page}");
        page
    }

    /// Follows a link to a form, types these `name=value`, and then whatever is asked for; gives the last page.
    pub(crate) async fn fill(&self, link: &str, answers: &str) -> String {
        let (mut page, mut asked) = (self.page(link, None).await, None);
        while let Some(mut form) = Form::read(&page).filter(|form| asked.as_ref() != Some(&form.wrong)) {
            for wrong in &form.wrong {
                let is_meant = |it: &&mut Control| format!("{}.", it.name).starts_with(&format!("{wrong}."));
                let control = form.controls.iter_mut().find(is_meant).unwrap();
                control.values = vec![self.answer(control)];
            }
            for (name, value) in answers.split('|').filter_map(|it| it.split_once('=')) {
                form.controls.iter_mut().filter(|it| it.name == name).for_each(|it| it.values = vec![value.to_owned()]);
            }
            page = self.page(link.split('?').next().unwrap(), Some(&form)).await;
            asked = Some(form.wrong);
        }
        page
    }

    fn answer(&self, control: &Control) -> String {
        let is_past = ["received", "sent", "from"].contains(&control.name.as_str());
        let time = self.node.now().plus_ms(if is_past { 0 } else { 40 * DAY_MS }).to_string();
        match (control.kind.as_str(), control.name.as_str()) {
            ("choice", _) => control.choices[0].clone(),
            ("file", _) => format!("{} a.txt", self.documents.keep_for(&self.requester, b"SYNTHETIC\n").unwrap()),
            ("date", _) => time[..10].to_owned(),
            ("datetime-local", _) => time[..16].to_owned(),
            ("number", _) => "0".to_owned(),
            (_, "key") => MemberKey::of(&secret("another")).to_string(),
            _ => "SYNTHETIC".to_owned(),
        }
    }
}

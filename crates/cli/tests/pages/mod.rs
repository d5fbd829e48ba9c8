//! The pages of the demonstration as a browser shows them: on a desk and on a phone, by day and by night.
//!
//! axe-core finds nothing against WCAG 2.2 AA, also once a file has its verdict
//! and on the verifier's page in one file.

mod client;
mod files;
mod guards;
mod keyboard;
mod office;
mod person;
mod pictures;
mod work;

use std::{
    collections::{BTreeMap, BTreeSet},
    fs, iter,
    process::Command,
};

use base64::{Engine as _, prelude::BASE64_STANDARD};
use plenary_tests::{chromium::Chromium, markup::Markup, others::Registry, walk::Walk};
use serde_json::{Value, json};

use crate::{Demo, alone, text};

/// What finds out what is wrong with a page that is open.
const LOOK: &str = include_str!("../../../../tests/pages/look.js");

/// What reads the code on a page.
const READ: &str = include_str!("../../../../tests/pages/read.js");

/// The colours that a person prefers.
#[derive(Clone, Copy, Debug)]
enum Colours {
    Light,
    Dark,
}

/// How somebody looks at a page: width and height are those of the window, in pixels.
#[derive(Clone, Copy, Debug)]
struct View {
    is_paper: bool,
    colours: Colours,
    width: u32,
    height: u32,
}

impl View {
    const fn screen(colours: Colours, width: u32, height: u32) -> Self {
        Self { is_paper: false, colours, width, height }
    }
}

/// A desk and a phone, by day and by night.
const VIEWS: [View; 4] = [
    View::screen(Colours::Light, 1280, 800),
    View::screen(Colours::Dark, 1280, 800),
    View::screen(Colours::Light, 375, 800),
    View::screen(Colours::Dark, 375, 800),
];

/// An address at which there is no page, but one that says so.
const NOWHERE: &str = "/nothing";

/// Pages that have more on them than others of their kind.
const FULL: [&str; 7] = [
    "/contributions/DLT-I-035",
    "/deliverables/D3.3",
    "/deliverables/D3.3/certificate",
    "/deliverables/D3.3/provenance",
    "/meetings/1",
    "/organisations/tsb",
    NOWHERE,
];

/// Every page of the whole history is sound, and every link on it leads somewhere.
#[test]
fn the_history_has_its_pages() {
    let _alone = alone();
    let folder = tempfile::tempdir().unwrap();
    let demo = Demo::resume(folder.path());
    // Under the name of a group stand the same records, blocks and rules once more.
    let again = ["/groups/fg-dlt/", "/groups/fg-demo/records", "/groups/fg-demo/blocks", "/groups/fg-demo/rules"];
    let pages = walk(&demo, |path| again.iter().all(|start| !path.starts_with(start)));
    // Nobody is told that the group left something undone.
    let home = &pages["/"].text;
    for words in ["concluded its work on 1 August 2019", "Nothing waits for anybody"] {
        assert!(home.contains(words), "{words}: {home}");
    }
    // The deadline of the terms and that of the notice, both with their source.
    let meeting = &pages["/meetings/1"].text;
    for words in ["Two texts state different dates", "5 Oct 2017", "10 Oct 2017", "132 days before"] {
        assert!(meeting.contains(words), "{words}: {meeting}");
    }
    for page in ["/deliverables/D3.3", "/contributions/DLT-I-035", "/organisations/swisscom"] {
        assert!(pages.contains_key(page), "nothing leads to {page}");
    }
}

/// A person can read the pages in a browser, and verify files there.
#[test]
fn the_pages_work_in_a_browser() {
    let _alone = alone();
    let Some(mut browser) = Chromium::start() else { return };
    for domain in ["Log", "Network", "Runtime"] {
        browser.call(&format!("{domain}.enable"), &json!({}));
    }
    let folder = tempfile::tempdir().unwrap();
    let demo = Demo::resume(folder.path());
    is_light(&mut browser, &demo);
    let tools = Tools::install();
    let mut found = Vec::new();
    for path in chosen(&demo) {
        found.extend(visit(&mut browser, (&demo.url, &path), tools.as_ref()));
    }
    assert!(found.is_empty(), "{}", found.join("\n"));
    is_one_sheet(&mut browser, &demo, tools.as_ref());
    files::are_verified(&mut browser, &demo, folder.path(), tools.as_ref());
    pictures::take(&mut browser, &demo.url);
}

/// Follows the links from the first page on to where somebody wants to go, and gives what stands at each address.
fn walk(demo: &Demo, mut wants: impl FnMut(&str) -> bool) -> BTreeMap<String, Markup> {
    /// Starting curl takes longer than a page does.
    const AT_ONCE: usize = 100;
    const END: &str = " <end of an answer> ";
    // The verifier in one file is no page of the site.
    let mut walk = Walk::begin(&["/verify/offline.html".to_owned()]);
    loop {
        let paths: Vec<String> = iter::from_fn(|| walk.step()).filter(|path| wants(path)).take(AT_ONCE).collect();
        if paths.is_empty() {
            return walk.end();
        }
        let mut curl = Command::new("curl");
        curl.args(["-sSL", "-w", &format!("\n%{{http_code}} %{{content_type}}{END}")]);
        let got = curl.args(paths.iter().map(|path| format!("{}{path}", demo.url))).output().unwrap();
        let answers = String::from_utf8_lossy(&got.stdout);
        let answers: Vec<&str> = answers.split_terminator(END).collect();
        assert!(got.stderr.is_empty() && answers.len() == paths.len(), "{paths:?}: {}", text(&got));
        for (path, answer) in paths.iter().zip(answers) {
            let (body, told) = answer.rsplit_once('\n').unwrap();
            let (status, media_type) = told.trim().split_once(' ').unwrap();
            assert_eq!(status, "200", "{path}: {body}");
            walk.arrive(path, media_type, body);
        }
    }
}

/// The first page of each kind, and those with most on them: all are too many for every run, and are looked at if
/// `EVERY` is set.
fn chosen(demo: &Demo) -> BTreeSet<String> {
    let every = std::env::var_os("EVERY").is_some();
    let mut kinds = BTreeSet::new();
    let first = walk(demo, |path| !path.contains(".json") && (kinds.insert(kind(path)) || every));
    // That page leads on to localhost, where `work` looks at it.
    first.into_keys().filter(|path| path != "/sign-in").chain(FULL.map(str::to_owned)).collect()
}

/// What pages have in common that are written by one template: an address without what it names. The past has the same.
fn kind(path: &str) -> String {
    if path.contains("as_of=") {
        return "the past".to_owned();
    }
    let path = path.split('?').next().unwrap_or_default();
    let path = path.trim_start_matches("/groups/fg-demo").trim_start_matches("/groups/fg-dlt");
    path.split('/').enumerate().map(|(at, part)| if at == 2 { "…" } else { part }).collect::<Vec<_>>().join("/")
}

/// Programs that others wrote, to be run in a page.
struct Tools {
    /// It knows the rules of accessibility.
    axe: String,
    /// It reads codes as a telephone does.
    reader: String,
}

impl Tools {
    /// The programs, if they are to be had.
    fn install() -> Option<Self> {
        let place = Registry::Npm.install(env!("CARGO_TARGET_TMPDIR"), "pages")?;
        let read = |path: &str| fs::read_to_string(place.join("node_modules").join(path)).unwrap();
        Some(Self { axe: read("axe-core/axe.min.js"), reader: read("jsqr/dist/jsQR.js") })
    }
}

/// The first page and all that it loads weigh little, also while it waits for records.
fn is_light(browser: &mut Chromium, demo: &Demo) {
    browser.open(&demo.url);
    // The last that it asks for tells it of new records, and never ends.
    browser.hear("events", |message| {
        let url = message["params"]["response"]["url"].as_str();
        message["method"] == "Network.responseReceived" && url.is_some_and(|url| url.contains("/events?after="))
    });
    let heard = browser.heard();
    let ended = heard.iter().filter(|message| message["method"] == "Network.loadingFinished");
    let bytes: f64 = ended.map(|message| message["params"]["encodedDataLength"].as_f64().unwrap()).sum();
    let requests = heard.iter().filter(|message| message["method"] == "Network.requestWillBeSent").count();
    assert!(bytes < 100_000.0 && requests <= 10, "{bytes} bytes in {requests} requests");
}

/// A certificate fits on one sheet of paper, from which a telephone finds the way back.
fn is_one_sheet(browser: &mut Chromium, demo: &Demo, tools: Option<&Tools>) {
    // A phone does not show the code.
    see(browser, &VIEWS[0]);
    browser.open(&format!("{}/deliverables/D3.3/certificate", demo.url));
    let printed = browser.call("Page.printToPDF", &json!({ "paperWidth": 8.27, "paperHeight": 11.69 }));
    let bytes = BASE64_STANDARD.decode(printed["data"].as_str().unwrap()).unwrap();
    let sheets = String::from_utf8_lossy(&bytes).matches("/Type /Page\n").count();
    assert_eq!(sheets, 1);
    if let Some(tools) = tools {
        browser.evaluate(&format!("{}; 0", tools.reader));
        assert_eq!(browser.evaluate(&format!("({READ})()")), format!("{}/verify", demo.url));
    }
}

/// Looks at pages in this way from now on.
fn see(browser: &mut Chromium, view: &View) {
    let size = json!({ "width": view.width, "height": view.height, "deviceScaleFactor": 1, "mobile": false });
    browser.call("Emulation.setDeviceMetricsOverride", &size);
    browser.call("Emulation.setScrollbarsHidden", &json!({ "hidden": true }));
    let colours = format!("{:?}", view.colours).to_lowercase();
    // A page that still scrolls would move a button from under the thumb.
    let still = json!({ "name": "prefers-reduced-motion", "value": "reduce" });
    let features = json!([{ "name": "prefers-color-scheme", "value": colours }, still]);
    let medium = if view.is_paper { "print" } else { "" };
    browser.call("Emulation.setEmulatedMedia", &json!({ "media": medium, "features": features }));
}

/// What is wrong with a page of the node.
fn visit(browser: &mut Chromium, (node, path): (&str, &str), tools: Option<&Tools>) -> Vec<String> {
    browser.heard();
    browser.open(&format!("{node}{path}"));
    let seen = look(browser, path, tools);
    let heard = browser.heard();
    let trouble = heard.iter().filter_map(|message| trouble(message, node)).filter(|_| path != NOWHERE);
    seen.into_iter().chain(trouble.map(|problem| format!("{path}: {problem}"))).collect()
}

/// What is wrong in any view with the page that is shown now, which is called `page`.
fn look(browser: &mut Chromium, page: &str, tools: Option<&Tools>) -> Vec<String> {
    let mut found: BTreeMap<String, Vec<String>> = BTreeMap::new();
    if let Some(tools) = tools {
        browser.evaluate(&format!("{}; 0", tools.axe));
    }
    for view in VIEWS {
        see(browser, &view);
        for problem in browser.evaluate(&format!("({LOOK})()")).as_array().unwrap() {
            let views = found.entry(problem.as_str().unwrap().to_owned()).or_default();
            views.push(format!("{:?} {}", view.colours, view.width));
        }
    }
    found.into_iter().map(|(problem, views)| format!("{page} ({}): {problem}", views.join(", "))).collect()
}

/// What the browser complains of, or asks of another host.
fn trouble(message: &Value, node: &str) -> Option<String> {
    let told = &message["params"];
    let is_bad = |level: &Value| ["error", "warning", "assert"].iter().any(|bad| level == bad);
    // Chromium 150 says so of fonts that it still has from the page before, if it stays on a page for some seconds.
    let is_of_a_kept_font = |text: &str| text.contains(".woff2 was preloaded using link preload but not used within");
    match message["method"].as_str()? {
        "Log.entryAdded" if told["entry"]["text"].as_str().is_some_and(is_of_a_kept_font) => None,
        "Network.requestWillBeSent" => {
            let url = told["request"]["url"].as_str()?;
            (!url.starts_with(&format!("{node}/"))).then(|| format!("asks for {url}"))
        }
        "Log.entryAdded" => is_bad(&told["entry"]["level"]).then(|| told["entry"].to_string()),
        "Runtime.consoleAPICalled" => is_bad(&told["type"]).then(|| told["args"].to_string()),
        "Runtime.exceptionThrown" => Some(told["exceptionDetails"].to_string()),
        _ => None,
    }
}

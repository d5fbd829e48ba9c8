//! Somebody at a browser with a passkey, who goes by the words on the page.

use std::path::PathBuf;

use plenary_tests::{chromium::Chromium, hands};
use serde_json::json;

use crate::{
    Demo,
    pages::{
        Colours, Tools, View,
        keyboard::{ENTER, go_to, press},
        look, pictures, see,
    },
};

/// Marks the last link, button or choice that has these words, or else begins with them; gives its middle.
const FIND: &str = "async (words) => { await document.fonts.ready; \
    const all = [...document.querySelectorAll('a, button:not([hidden]), .choice, summary')]; \
    const it = all.findLast((it) => it.innerText.trim() === words) ?? all.find((it) => it.innerText.trim().startsWith(words)); \
    if (!it) throw new Error(`no ${words} in ${document.body.innerText}`); \
    it.dataset.meant = words; it.scrollIntoView({ block: 'center', behavior: 'instant' }); \
    const box = it.getClientRects()[0]; return [box.x + box.width / 2, box.y + box.height / 2]; }";

/// Puts a value into a field, or ticks it.
const FILL: &str = "(name, value) => { const all = [...document.getElementsByName(name)]; \
    const tick = all.find((it) => it.value === value && ['radio', 'checkbox'].includes(it.type)); \
    if (tick) { tick.checked = true; return; } \
    if (!all.length) throw new Error(`no ${name} in ${document.body.innerText}`); \
    all.at(-1).value = value; if (all.at(-1).value !== value) throw new Error(`${name} takes no ${value}`); }";

pub(super) struct Person {
    pub(super) browser: Chromium,
    pub(super) site: String,
    /// With a thumb on a phone, or else with a keyboard at a desk.
    has_phone: bool,
    pub(super) taps: usize,
    /// The pages that the browser has loaded.
    pub(super) pages: usize,
    tools: Option<Tools>,
    authenticator: serde_json::Value,
}

impl Person {
    pub(super) fn at(demo: &Demo, has_phone: bool) -> Option<Self> {
        Self::of_site(demo.url.replace("127.0.0.1", "localhost"), has_phone)
    }

    pub(super) fn of_site(site: String, has_phone: bool) -> Option<Self> {
        let mut browser = Chromium::start()?;
        browser.call("WebAuthn.enable", &json!({}));
        let options = json!({
            "protocol": "ctap2", "ctap2Version": "ctap2_1", "transport": "internal", "hasResidentKey": true,
            "hasUserVerification": true, "isUserVerified": true,
        });
        let added = browser.call("WebAuthn.addVirtualAuthenticator", &json!({ "options": options }));
        let mut person =
            Self { browser, site, has_phone, taps: 0, pages: 0, tools: Tools::install(), authenticator: added };
        person.settle(900);
        Some(person)
    }

    fn settle(&mut self, height: u32) {
        see(&mut self.browser, &View::screen(Colours::Light, if self.has_phone { 390 } else { 1280 }, height));
    }

    /// Opens a page of the living group.
    pub(super) fn open(&mut self, page: &str) {
        self.pages += 1;
        self.browser.open(&format!("{}/groups/fg-demo/{page}", self.site));
    }

    /// Comes to sign in, with a device that has neither a passkey nor a cookie.
    pub(super) fn comes_anew(&mut self) {
        self.browser.call("Network.clearBrowserCookies", &json!({}));
        self.browser.call("WebAuthn.clearCredentials", &self.authenticator);
        self.browser.open(&format!("{}/sign-in", self.site));
    }

    /// Becomes a guest.
    pub(super) fn becomes(&mut self, guest: &str) {
        self.comes_anew();
        self.follow(&format!("Sign in as {guest}"));
        self.follow("Sign: Add this passkey");
        self.reads("You are signed in as");
    }

    pub(super) fn tap(&mut self, words: &str) {
        let middle = self.browser.evaluate(&format!("({FIND})({})", json!(words)));
        self.taps += 1;
        if !self.has_phone {
            go_to(&mut self.browser, &format!("[data-meant={}]", json!(words)));
            return press(&mut self.browser, ENTER);
        }
        for kind in ["mousePressed", "mouseReleased"] {
            let event = json!({ "type": kind, "x": middle[0], "y": middle[1], "button": "left", "clickCount": 1 });
            self.browser.call("Input.dispatchMouseEvent", &event);
        }
    }

    /// The same where that leads to another page.
    pub(super) fn follow(&mut self, words: &str) {
        self.browser.heard();
        self.tap(words);
        self.browser.arrive();
        self.pages += 1;
    }

    /// Fills in fields, written as `name=value|name=value`; a path is a file that is chosen.
    pub(super) fn fill(&mut self, fields: &str) {
        for (name, value) in fields.split('|').filter_map(|field| field.split_once('=')) {
            if value.starts_with('/') {
                hands::choose(
                    &mut self.browser,
                    &format!("[data-field={name}]"),
                    &value.split(';').map(PathBuf::from).collect::<Vec<_>>(),
                );
            } else {
                self.browser.evaluate(&format!("({FILL})({}, {})", json!(name), json!(value)));
            }
        }
    }

    /// Goes from a page through the form of an act to where it is signed.
    pub(super) fn prepare(&mut self, page: &str, act: &str, fields: &str) {
        self.open(page);
        self.follow(act);
        self.fill(fields);
        self.follow("Check");
    }

    pub(super) fn sign(&mut self, outcome: &str) {
        self.follow("Sign: ");
        self.reads(outcome);
    }

    pub(super) fn act(&mut self, page: &str, act: &str, fields: &str) {
        self.prepare(page, act, fields);
        self.sign("It is final since");
    }

    /// How often their passkeys have signed, by the device's own counters.
    pub(super) fn signatures(&mut self) -> u64 {
        let held = self.browser.call("WebAuthn.getCredentials", &self.authenticator);
        held["credentials"].as_array().unwrap().iter().map(|it| it["signCount"].as_u64().unwrap()).sum()
    }

    /// The text of an element.
    pub(super) fn text_of(&mut self, id: &str) -> String {
        let text = self.browser.evaluate(&format!("document.getElementById('{id}')?.textContent"));
        text.as_str().unwrap_or_else(|| panic!("{id}: {}", self.text())).to_owned()
    }

    pub(super) fn text(&mut self) -> String {
        self.browser.evaluate("document.body.innerText").as_str().unwrap().to_owned()
    }

    pub(super) fn reads(&mut self, words: &str) {
        let text = self.text();
        assert!(text.contains(words), "{words}: {text}");
    }

    /// Nothing is wrong with the page in any view; `UPDATE=1` keeps its picture.
    pub(super) fn look(&mut self, picture: &str) {
        let mut found = look(&mut self.browser, picture, self.tools.as_ref());
        found.retain(|problem| !problem.contains("calls something new"));
        assert!(found.is_empty(), "{}", found.join("\n"));
        if pictures::is_asked() && include_str!("../../../../docs/pages.md").contains(&format!("/{picture}.webp")) {
            self.settle(1_400);
            pictures::keep(&mut self.browser, picture);
        }
        self.settle(900);
    }
}

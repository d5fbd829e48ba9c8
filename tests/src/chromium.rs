//! A headless Chromium, moved through its DevTools pipe.

use std::{
    fs::File,
    io::{BufRead as _, BufReader, Write as _},
    process::{Child, ChildStdin, Command, Stdio},
    sync::mpsc::{Receiver, channel},
    thread,
    time::Duration,
};

use serde_json::{Value, json};
use tempfile::TempDir;

use crate::skip::skip;

/// How long a browser on a busy machine may take for one answer.
const PATIENCE: Duration = Duration::from_secs(180);

/// Standard input and output become the descriptors that the browser reads and writes.
const START: &str = "exec chromium --headless --remote-debugging-pipe --no-sandbox --disable-gpu --disable-quic \
    --disable-dev-shm-usage --no-first-run --disable-background-networking --disable-component-update --disable-sync \
    --no-proxy-server --host-resolver-rules='MAP plain.example 127.0.0.1' \
    --user-data-dir=\"$1\" about:blank 3<&0 4>&1 0</dev/null 1>/dev/null";

/// One browser with one page.
pub struct Chromium {
    process: Child,
    commands: ChildStdin,
    messages: Receiver<Value>,
    calls: u64,
    session: Option<String>,
    heard: Vec<Value>,
    home: TempDir,
}

impl Chromium {
    /// Starts a browser; says so and gives none where Chromium is not installed.
    pub fn start() -> Option<Self> {
        let found = Command::new("bash").args(["-c", "command -v chromium"]).stdout(Stdio::null()).status().unwrap();
        if !found.success() {
            skip("there is no chromium; node-config/run.sh packages installs it");
            return None;
        }
        let home = tempfile::tempdir().unwrap();
        let log = File::create(home.path().join("log")).unwrap();
        let mut command = Command::new("bash");
        command.args(["-c", START, "chromium"]).arg(home.path().join("profile"));
        command.env("HOME", home.path()).stdin(Stdio::piped()).stdout(Stdio::piped()).stderr(log);
        let mut process = command.spawn().unwrap();
        let (commands, answers) = (process.stdin.take().unwrap(), process.stdout.take().unwrap());
        let (sender, messages) = channel();
        thread::spawn(move || {
            for message in BufReader::new(answers).split(0) {
                let Ok(message) = message else { return };
                if sender.send(serde_json::from_slice(&message).unwrap()).is_err() {
                    return;
                }
            }
        });
        let mut browser = Self { process, commands, messages, calls: 0, session: None, heard: Vec::new(), home };
        let target = browser.call("Target.createTarget", &json!({ "url": "about:blank" }))["targetId"].clone();
        let attached = browser.call("Target.attachToTarget", &json!({ "targetId": target, "flatten": true }));
        browser.session = Some(attached["sessionId"].as_str().unwrap().to_owned());
        browser.call("Page.enable", &json!({}));
        browser.call("Page.setLifecycleEventsEnabled", &json!({ "enabled": true }));
        Some(browser)
    }

    /// Sends a command and gives its result.
    pub fn call(&mut self, method: &str, parameters: &Value) -> Value {
        self.calls += 1;
        let mut command = json!({ "id": self.calls, "method": method, "params": parameters });
        if let Some(session) = &self.session {
            command["sessionId"] = session.as_str().into();
        }
        self.commands.write_all(format!("{command}\0").as_bytes()).unwrap();
        let id = self.calls;
        let answer = self.wait(method, |message| message["id"] == id);
        assert!(answer.get("error").is_none(), "{method}: {}", answer["error"]);
        answer["result"].clone()
    }

    /// Opens a page.
    pub fn open(&mut self, url: &str) {
        let loader = self.call("Page.navigate", &json!({ "url": url }))["loaderId"].clone();
        self.load(url, &loader);
    }

    /// Waits until the page is there to which something that was done just now has led.
    pub fn arrive(&mut self) {
        let led = self.hear("a page", |message| message["method"] == "Page.frameNavigated");
        self.load("a page", &led["params"]["frame"]["loaderId"]);
    }

    /// Each page has its own loader, so that none is taken for the one before it.
    fn load(&mut self, what: &str, loader: &Value) {
        self.hear(what, |message| {
            let told = &message["params"];
            message["method"] == "Page.lifecycleEvent" && told["name"] == "load" && told["loaderId"] == *loader
        });
    }

    /// What an expression comes to, or the promise that it gives.
    pub fn evaluate(&mut self, expression: &str) -> Value {
        let parameters = json!({ "expression": expression, "awaitPromise": true, "returnByValue": true });
        let answer = self.call("Runtime.evaluate", &parameters);
        assert!(answer.get("exceptionDetails").is_none(), "{}", answer["exceptionDetails"]);
        answer["result"]["value"].clone()
    }

    /// What the browser has said by itself since this was asked last, such as what it loaded.
    pub fn heard(&mut self) -> Vec<Value> {
        std::mem::take(&mut self.heard)
    }

    /// Waits until the browser says something by itself, unless it has done so since `heard` was asked last.
    pub fn hear(&mut self, what: &str, is_it: impl Fn(&Value) -> bool) -> Value {
        if let Some(message) = self.heard.iter().find(|message| is_it(message)) {
            return message.clone();
        }
        let message = self.wait(what, is_it);
        self.heard.push(message.clone());
        message
    }

    fn wait(&mut self, what: &str, is_it: impl Fn(&Value) -> bool) -> Value {
        loop {
            let message = self.messages.recv_timeout(PATIENCE).unwrap_or_else(|error| {
                let log = std::fs::read_to_string(self.home.path().join("log")).unwrap_or_default();
                panic!("{what}: no answer from the browser: {error}\n{log}")
            });
            if is_it(&message) {
                return message;
            }
            self.heard.push(message);
        }
    }
}

impl Drop for Chromium {
    fn drop(&mut self) {
        let close = format!("{}\0", json!({ "id": 0, "method": "Browser.close" }));
        if self.commands.write_all(close.as_bytes()).is_err() {
            // It has ended already, which `wait` below sees.
            drop(self.process.kill());
        }
        drop(self.process.wait());
    }
}

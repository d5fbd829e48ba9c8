//! A person who has a keyboard and no mouse.

use plenary_tests::chromium::Chromium;
use serde_json::json;

/// More stops than any page has.
const STOPS_MAX: usize = 300;

/// The name, the number and the text of a key.
pub(crate) const TAB: (&str, u8, &str) = ("Tab", 9, "");
pub(crate) const ENTER: (&str, u8, &str) = ("Enter", 13, "\r");

/// Presses a key and lets it go.
pub(crate) fn press(browser: &mut Chromium, (key, number, text): (&str, u8, &str)) {
    let kind = if text.is_empty() { "rawKeyDown" } else { "keyDown" };
    for kind in [kind, "keyUp"] {
        let mut event = json!({ "type": kind, "key": key, "code": key, "windowsVirtualKeyCode": number });
        if kind == "keyDown" {
            event["text"] = text.into();
        }
        browser.call("Input.dispatchKeyEvent", &event);
    }
}

/// Goes on from stop to stop until the one that a selector names; each must show that it has the focus.
///
/// After a page's last stop some browsers have one of their own, which leaves the page's body as what is active.
pub(crate) fn go_to(browser: &mut Chromium, selector: &str) {
    const STOP: &str = "(selector) => { const it = document.activeElement; \
        const shows = (one) => { const { outlineStyle, outlineWidth } = getComputedStyle(one); \
        return outlineStyle !== 'none' && parseFloat(outlineWidth) >= 2; }; \
        return [it.matches(selector), it === document.body || [it, ...(it.labels ?? [])].some(shows), \
        it.outerHTML]; }";
    for _ in 0..STOPS_MAX {
        press(browser, TAB);
        let stop = browser.evaluate(&format!("({STOP})({})", json!(selector)));
        assert_eq!(stop[1], true, "nothing shows that this has the focus: {}", stop[2]);
        if stop[0] == true {
            return;
        }
    }
    panic!("no key leads to {selector}");
}

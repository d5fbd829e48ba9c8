//! Negative ids of calls, which JSON-RPC allows and jsonrpsee does not: they pass through it as texts.

use serde::Deserialize;
use serde_json::value::RawValue;

/// How such a text begins; no client has an id with a zero byte.
const MARK: &str = r#""\u0000-"#;

#[derive(Deserialize)]
struct Identified<'a> {
    #[serde(borrow)]
    id: &'a RawValue,
}

/// A call or a batch with texts for its negative ids, if it has any.
pub(crate) fn hide(calls: &[u8]) -> Option<String> {
    // Few bodies have a minus after a colon, and the others need not be parsed for this.
    memchr::memchr_iter(b'-', calls)
        .find(|at| calls.get(..*at).is_some_and(|it| it.trim_ascii_end().ends_with(b":")))?;
    replace(calls, |id| {
        id.strip_prefix('-').filter(|_| id.parse::<i64>().is_ok()).map(|digits| format!("{MARK}{digits}\""))
    })
}

/// The answer to such a body, with the ids as they came.
pub(crate) fn restore(answers: &[u8]) -> Option<String> {
    replace(answers, |id| Some(format!("-{}", id.strip_circumfix(MARK, '"')?.parse::<u64>().ok()?)))
}

/// Changes ids where they stand, so that all else stays as it is, right or wrong.
fn replace(body: &[u8], change: impl Fn(&str) -> Option<String>) -> Option<String> {
    let text = str::from_utf8(body).ok()?;
    let batch = serde_json::from_str::<Vec<&RawValue>>(text);
    let items = batch.map_or_else(|_| vec![text], |items| items.into_iter().map(RawValue::get).collect());
    let (mut changed, mut done) = (String::new(), 0);
    for Identified { id } in items.into_iter().filter_map(|item| serde_json::from_str(item).ok()) {
        let Some(new) = change(id.get()) else { continue };
        let at = id.get().as_ptr().addr().checked_sub(text.as_ptr().addr())?;
        changed.extend([text.get(done..at)?, &new]);
        done = at.checked_add(id.get().len())?;
    }
    text.get(done..).filter(|_| 0 < done).map(|rest| changed + rest)
}

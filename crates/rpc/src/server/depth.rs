//! How deeply a JSON text is nested, told before anything parses it.

/// Whether arrays and objects are nested more than `limit` deep.
///
/// Brackets in strings do not count. What is not JSON may come out either way;
/// the parser that follows refuses it.
pub(crate) fn exceeds(text: &[u8], limit: usize) -> bool {
    // Most bodies have too few brackets, and to go through the escapes of a record takes longer than to count them.
    if memchr::memchr2_iter(b'[', b'{', text).nth(limit).is_none() {
        return false;
    }
    let (mut depth, mut rest) = (0_usize, text);
    while let Some((byte, after)) = rest.split_first() {
        rest = after;
        match byte {
            b'"' => rest = after_string(rest),
            b'[' | b'{' if limit <= depth => return true,
            b'[' | b'{' => depth = depth.saturating_add(1),
            b']' | b'}' => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
    false
}

/// What follows a string that has begun.
fn after_string(mut text: &[u8]) -> &[u8] {
    loop {
        match memchr::memchr2(b'"', b'\\', text).and_then(|at| text.get(at..)) {
            Some([b'"', rest @ ..]) => return rest,
            Some([_, _escaped, rest @ ..]) => text = rest,
            Some(_) | None => return &[],
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn brackets_in_strings_do_not_count() {
        //    text, exceeds two
        check("[[1]]", false);
        check("[[[1]]]", true);
        check("[{\"a\":[]}]", true);
        check("[[], [], []]", false);
        check("[\"[[[[\"]", false);
        check("[\"\\\"[[[\"]", false);
        check("[\"\\\\\",[[", true);
        fn check(text: &str, expected: bool) {
            assert_eq!(exceeds(text.as_bytes(), 2), expected, "{text}");
        }
    }
}

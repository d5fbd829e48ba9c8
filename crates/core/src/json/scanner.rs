//! Passes over canonical JSON once, and builds nothing.
//!
//! It gives no reasons, and gives up on unusual keys: what it does not take, `read_line` judges.

use super::{INTEGER_END, is_plain, write_text};

/// What is left of a text.
pub(crate) struct Scanner<'a>(&'a str);

impl<'a> Scanner<'a> {
    pub(crate) const fn new(text: &'a str) -> Self {
        Self(text)
    }

    pub(crate) const fn rest(&self) -> &'a str {
        self.0
    }

    /// Passes over `exact`, if that comes next.
    #[inline]
    pub(crate) fn pass(&mut self, exact: &str) -> Option<()> {
        self.0 = self.0.strip_prefix(exact)?;
        Some(())
    }

    /// A text of printable ASCII that needs no escape, after `before`, which ends with the opening quote.
    #[inline]
    pub(crate) fn plain_after(&mut self, before: &str) -> Option<&'a str> {
        self.pass(before)?;
        self.plain()
    }

    fn plain(&mut self) -> Option<&'a str> {
        let (text, rest) = self.0.split_at_checked(memchr::memchr(b'"', self.0.as_bytes())?)?;
        self.0 = rest.get(1..).filter(|_| is_plain(text))?;
        Some(text)
    }

    /// Passes over an object in which arrays and objects are nested `depth` deep at most, itself among them.
    pub(crate) fn object(&mut self, depth: usize) -> Option<()> {
        let (depth, mut last) = (depth.checked_sub(1)?, "");
        self.list(("{", "}"), |scanner| {
            let key = scanner.plain_after("\"")?;
            let is_usual = key.bytes().all(|byte| byte.is_ascii_alphanumeric() || matches!(byte, b'_' | b'-' | b'.'));
            (is_usual && last.bytes().lt(key.bytes())).then(|| last = key)?;
            scanner.pass(":")?;
            scanner.value(depth)
        })
    }

    /// Passes over items between brackets, with commas between them.
    #[inline]
    pub(crate) fn list(
        &mut self,
        (open, close): (&str, &str),
        mut item: impl FnMut(&mut Self) -> Option<()>,
    ) -> Option<()> {
        self.pass(open)?;
        if self.pass(close).is_some() {
            return Some(());
        }
        loop {
            item(self)?;
            if self.pass(",").is_none() {
                return self.pass(close);
            }
        }
    }

    fn value(&mut self, depth: usize) -> Option<()> {
        match self.0.as_bytes().first()? {
            b'"' => self.text(),
            b'{' => self.object(depth),
            b'[' => {
                let depth = depth.checked_sub(1)?;
                self.list(("[", "]"), |scanner| scanner.value(depth))
            }
            b't' => self.pass("true"),
            b'f' => self.pass("false"),
            b'0' => self.pass("0"),
            _ => {
                let (digits, rest) = self.0.split_at_checked(self.0.bytes().take_while(u8::is_ascii_digit).count())?;
                digits.parse::<u64>().ok().filter(|number| *number < INTEGER_END).map(|_| self.0 = rest)
            }
        }
    }

    fn text(&mut self) -> Option<()> {
        let quoted = self.0;
        if self.plain_after("\"").is_some() {
            return Some(());
        }
        let text: String = serde_json::Deserializer::from_str(quoted).into_iter().next()?.ok()?;
        let mut written = String::new();
        write_text(&text, &mut written).ok()?;
        self.0 = quoted;
        self.pass(&written)
    }
}

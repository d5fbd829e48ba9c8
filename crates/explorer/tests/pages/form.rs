//! The form of an act, as a browser holds it.

use std::collections::BTreeMap;

use quick_xml::{
    Reader, XmlVersion,
    events::{BytesStart, Event},
};

/// One question.
#[derive(Debug, Default)]
pub(crate) struct Control {
    pub(crate) name: String,
    /// The type of its input, `choice` or `textarea`.
    pub(crate) kind: String,
    pub(crate) values: Vec<String>,
    pub(crate) choices: Vec<String>,
}

/// A form, and what its page says is wrong with it.
#[derive(Debug, Default)]
pub(crate) struct Form {
    pub(crate) controls: Vec<Control>,
    /// The names of the fields at which something is wrong.
    pub(crate) wrong: Vec<String>,
}

impl Form {
    /// The form on a page, if it has one.
    pub(crate) fn read(page: &str) -> Option<Self> {
        let (above, rest) = page.split_at(page.find("<form class=\"desk\" id=\"act\"")?);
        let wrong = above.split("href=\"#field-").skip(1).map(|rest| rest.split('"').next().unwrap().to_owned());
        let mut form = Self { controls: Vec::new(), wrong: wrong.collect() };
        let (mut reader, mut is_typed) = (Reader::from_str(rest), false);
        loop {
            let event = reader.read_event().unwrap();
            if let Event::Start(element) | Event::Empty(element) = &event {
                form.element(element);
            } else if let (Event::Text(text), true) = (&event, is_typed) {
                form.controls.last_mut().unwrap().values.push(text.to_string());
            } else if matches!(&event, Event::End(element) if element.name().as_ref() == "form") {
                return Some(form);
            }
            is_typed = matches!(&event, Event::Start(element) if element.name().as_ref() == "textarea");
        }
    }

    /// What a browser sends of it.
    pub(crate) fn sent(&self) -> String {
        let pairs = self.controls.iter().flat_map(|it| it.values.iter().map(|value| (&it.name, value)));
        form_urlencoded::Serializer::new(String::new()).extend_pairs(pairs).finish()
    }

    fn element(&mut self, element: &BytesStart<'_>) {
        let attributes = element.attributes().map(Result::unwrap);
        let attributes: BTreeMap<String, String> = attributes
            .map(|it| (it.key.as_ref().to_owned(), it.normalized_value(XmlVersion::Implicit1_0).unwrap().to_string()))
            .collect();
        let stated = |name: &str| attributes.get(name).cloned().unwrap_or_default();
        let asks = |name: &str, kind: &str| Control { name: stated(name), kind: kind.to_owned(), ..Control::default() };
        let (value, is_chosen) =
            (stated("value"), ["checked", "selected"].iter().any(|it| attributes.contains_key(*it)));
        match (element.name().as_ref(), stated("type").as_str()) {
            ("select", _) => self.controls.push(asks("name", "choice")),
            ("textarea", _) => self.controls.push(asks("name", "textarea")),
            ("input", "file") => self.controls.push(asks("data-field", "file")),
            ("option", _) => self.choice(value, is_chosen),
            ("input", "radio" | "checkbox") => {
                if self.controls.last().is_none_or(|it| it.name != stated("name")) {
                    self.controls.push(asks("name", "choice"));
                }
                self.choice(value, is_chosen);
            }
            ("input", kind) => self.controls.push(Control { values: vec![value], ..asks("name", kind) }),
            _ => {}
        }
    }

    fn choice(&mut self, value: String, is_chosen: bool) {
        let control = self.controls.last_mut().unwrap();
        control.values.extend(is_chosen.then(|| value.clone()));
        control.choices.extend((!value.is_empty()).then_some(value));
    }
}

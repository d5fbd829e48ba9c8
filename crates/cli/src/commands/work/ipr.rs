//! `plenary ipr`: what was disclosed about patents.

use plenary_rpc::answer::{Disclosure, PatentLine};

use crate::{
    commands::work::listing::Noun,
    text::{headed, or_dash},
};

/// A declaration about patents, in a line.
pub fn declared(patent: &PatentLine) -> String {
    let holder = patent.holder.as_deref().unwrap_or("a holder who is not known");
    let option = patent.option.map_or_else(|| "by a third party".to_owned(), |option| format!("option {option}"));
    let late = if patent.after_approval { ", disclosed after the agreement" } else { "" };
    let waived = patent.waiver.map_or("", |_| ", rule R71 waived");
    format!("{} of {holder}: {option}{late}{waived}", patent.disclosure)
}

impl Noun for Disclosure {
    const HINT: &'static str = "ipr show NUMBER";
    const HEADING: &'static [&'static str] = &["number", "about", "holder", "option", "claim"];
    const FOLDER: &'static str = "ipr";

    fn row(self) -> Vec<String> {
        let (about, option) = (about(&self), or_dash(self.option.map(|option| option.to_string())));
        vec![self.id, about, or_dash(self.holder), option, self.claim]
    }

    fn describe(&self) -> String {
        let some = |list: &[String]| Some(list.join(", ")).filter(|list| !list.is_empty());
        let below = [
            ("holder", self.holder.clone()),
            ("claim", Some(self.claim.clone())),
            ("option", self.option.map(|option| option.to_string())),
            ("conditions", some(&self.conditions)),
            ("patents", some(&self.patents)),
            ("form", Some(self.form.to_string())),
            ("asked", Some(self.contacts.0).filter(|times| *times > 0).map(|times| format!("{times} times"))),
        ];
        headed(&self.id, &about(self), &below)
    }
}

/// The text that a disclosure is about.
fn about(disclosure: &Disclosure) -> String {
    match &disclosure.object {
        Some(object) => format!("{} {}, revision {}", object.kind, object.id, object.revision),
        None => "all texts".to_owned(),
    }
}

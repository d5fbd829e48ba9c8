//! Links to the pages of subjects and signers.

use plenary_procedure::values::text::deliverable_of;

use crate::page::{Paths, format};

/// What the group is called among other subjects.
pub(crate) const GROUP: &str = "the group";

/// A link.
#[derive(Clone, Debug, Eq, Ord, PartialEq, PartialOrd)]
pub(crate) struct Link {
    /// What is written.
    pub(crate) label: String,
    /// The page's address.
    pub(crate) path: String,
}

/// The link to the page of a subject, such as `fg-dlt/meeting/1`; `own` is the group whose page this is.
pub(crate) fn to_subject(subject: &str, paths: &Paths, own: Option<&str>) -> Link {
    let parts: Vec<&str> = subject.split('/').collect();
    if let ["organization", id, ..] = parts.as_slice() {
        return Link { label: (*id).to_owned(), path: paths.to("organisations", id) };
    }
    let Some((group, parts)) = parts.split_first().filter(|(_, parts)| !parts.is_empty()) else {
        return records(subject, paths);
    };
    let paths = paths.of(group, own);
    let to = |label: String, folder: &str, id: &str| Link { label, path: paths.to(folder, id) };
    match parts {
        ["group", ..] => Link { label: GROUP.to_owned(), path: paths.page("group") },
        ["ruleset"] => Link { label: "the rule set".to_owned(), path: paths.page("rules") },
        ["meeting", label, ..] => to(format!("meeting {label}"), "meetings", label),
        ["contribution", number, ..] => to((*number).to_owned(), "contributions", number),
        ["document", number, ..] => to((*number).to_owned(), "papers", number),
        ["deliverable", number, ..] => to((*number).to_owned(), "deliverables", number),
        [kind @ ("decision" | "action" | "liaison" | "proposal"), number] => {
            to((*number).to_owned(), &format!("{kind}s"), number)
        }
        ["call", number, ..] => to(deliverable_of(number).to_owned(), "deliverables", deliverable_of(number)),
        ["participant", pid, ..] => to(format!("participant {}", paths.person(pid)), "participants", pid),
        _ => records(subject, &paths),
    }
}

/// A subject without a page of its own is shown by its records.
fn records(subject: &str, paths: &Paths) -> Link {
    let label = subject.split_once('/').map_or(subject, |(_, own)| own);
    Link { label: label.replace('/', " "), path: paths.with("records", "subject", subject) }
}

/// The link to a signer's page: a participant by pseudonym, an organisation, or a validator.
pub(crate) fn to_signer(role: &str, who: &str, paths: &Paths) -> Link {
    let is_pid = who.len() == 32 && who.bytes().all(|byte| byte.is_ascii_hexdigit());
    match role {
        "validator" => Link { label: format!("validator {who}"), path: paths.page("network") },
        _ if is_pid => Link {
            label: format!("{} {}", format::plain(role), paths.person(who)),
            path: paths.to("participants", who),
        },
        _ => Link { label: format!("{} {who}", format::plain(role)), path: paths.to("organisations", who) },
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_subject_has_a_page() {
        let paths = Paths::default();
        for (subject, label, path) in [
            ("fg-dlt/group", "the group", "/group"),
            ("fg-dlt/meeting/1/registration/0f", "meeting 1", "/meetings/1"),
            ("fg-dlt/call/D1.1-C2/position/0f", "D1.1", "/deliverables/D1.1"),
            ("fg-ai/deliverable/D2", "D2", "/groups/fg-ai/deliverables/D2"),
            ("organization/caict", "caict", "/organisations/caict"),
            ("validators", "validators", "/records?subject=validators"),
            ("fg-dlt/role/chair", "role chair", "/records?subject=fg-dlt/role/chair"),
        ] {
            let expected = Link { label: label.to_owned(), path: path.to_owned() };
            assert_eq!(to_subject(subject, &paths, Some("fg-dlt")), expected, "{subject}");
        }
    }
}

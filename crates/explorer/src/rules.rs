//! The rules, clause by clause, with their outcomes in this group.

use askama::Template;
use plenary_rpc::answer::Rule;

use crate::{
    page::{Layout, PageError, PageRequest, filters, format},
    tally::Outcomes,
};

pub(crate) mod rule;

#[derive(Template)]
#[template(path = "rules.html")]
struct RulesPage {
    layout: Layout,
    sources: Vec<Source>,
    counted: String,
}

/// The rules from one kind of text.
struct Source {
    id: &'static str,
    title: &'static str,
    summary: &'static str,
    rules: Vec<Judged>,
}

const SOURCES: [(&str, &str, &str); 3] = [
    ("binding", "What binds the group", "Its terms of reference, and the circular that announced it."),
    ("analogy", "By analogy", "Texts that govern other groups, taken over where the group's own are silent."),
    ("ledger", "The ledger's own", "Without these, no record could be judged at all."),
];

/// A rule, and how it came out.
pub(crate) struct Judged {
    /// The rule.
    pub(crate) rule: Rule,
    /// How it came out.
    pub(crate) outcomes: Outcomes,
}

impl Judged {
    /// Its worst outcome, in a word.
    pub(crate) fn word(&self) -> &'static str {
        let Outcomes { met, waived, broken, .. } = self.outcomes;
        match (broken, waived, met) {
            (1.., ..) => "broken",
            (0, 1.., _) => "waived",
            (0, 0, 1..) => "met",
            (0, 0, 0) if self.rule.severity == "hard" => "enforced",
            (0, 0, 0) => "not applied yet",
        }
    }

    /// The outcomes with their numbers.
    pub(crate) fn detail(&self) -> String {
        let Outcomes { met, waived, broken, .. } = self.outcomes;
        let times = |(count, word): (u64, &str)| match count {
            0 => None,
            1 => Some(format!("{word} once")),
            _ => Some(format!("{word} {count} times")),
        };
        let said: Vec<String> =
            [(broken, "broken"), (waived, "waived"), (met, "met")].into_iter().filter_map(times).collect();
        if said.is_empty() && self.rule.severity == "hard" {
            return "what breaks it is refused".to_owned();
        }
        said.join(", ")
    }
}

/// Every rule with its outcomes, and a sentence on what was counted.
pub(crate) fn judged(request: &PageRequest<'_>) -> Result<(Vec<Judged>, String), PageError> {
    let rules: Vec<Rule> = request.ask("rule_list", &request.of_group())?;
    let tally = request.tally()?;
    let group = request.group.as_ref().map(|group| group.id.as_str());
    let judged = rules.into_iter().map(|rule| Judged { outcomes: tally.of(group, &rule.id), rule }).collect();
    let whose = if group.is_some() { "the group" } else { "the ledger" };
    let counted = match tally.since {
        None => format!("Counted over every record of {whose}. What a rule refuses never enters the ledger."),
        Some(since) => {
            let since = format::moment(&since.to_string());
            format!("Counted since {since}; earlier records are too many for one look, and the next one counts more.")
        }
    };
    Ok((judged, counted))
}

/// All rules.
pub(crate) fn page(request: &PageRequest<'_>) -> Result<String, PageError> {
    let (mut judged, counted) = judged(request)?;
    let mut sources = Vec::new();
    for (id, title, summary) in SOURCES {
        let (rules, rest) = judged.into_iter().partition(|judged: &Judged| judged.rule.source == id);
        judged = rest;
        sources.push(Source { id, title, summary, rules });
    }
    Ok(RulesPage { layout: request.layout("Rules"), sources, counted }.render()?)
}

//! A field as a browser shows it, with what was typed and what is wrong with that.

use askama::Template;

use crate::{
    desk::{
        field::{self, Choice, Field, Shape},
        reading::Problems,
        typed::Typed,
    },
    page::filters,
};

#[derive(Clone, Copy)]
enum Widget {
    Input(&'static str),
    Lines,
    Select,
    Ticks(&'static str),
    Files { is_several: bool },
    Table { can_grow: bool },
}

impl Widget {
    const fn is_set(self) -> bool {
        matches!(self, Self::Ticks(_) | Self::Files { .. } | Self::Table { .. })
    }
}

#[derive(Template)]
#[template(path = "control.html")]
struct Control<'a> {
    name: &'a str,
    label: String,
    hint: String,
    problem: Option<&'a String>,
    widget: Widget,
    value: String,
    choices: Vec<(Choice, bool)>,
    /// The markup of the fields within it.
    inner: Vec<String>,
}

/// A form as it stands.
pub(super) struct Filled<'a> {
    pub(super) typed: &'a Typed,
    pub(super) problems: &'a Problems,
    pub(super) zone: &'a str,
}

impl Filled<'_> {
    /// The markup of a field, which the form calls `name`.
    pub(super) fn show(&self, field: &Field, name: &str) -> askama::Result<String> {
        let chosen = self.typed.all(name);
        let (widget, mut choices, how) = self.widget(field, name);
        // What is chosen stays chosen, also where the ledger offers it no more; a file is known by its name.
        let others: Vec<_> = chosen.iter().filter(|value| choices.iter().all(|it| it.value != **value)).collect();
        choices.extend(others.into_iter().map(|value| {
            Choice::new(value, value.split_once(' ').map_or(value.as_str(), |(_, file)| file).to_owned())
        }));
        let inner = self
            .within(&field.shape, name)
            .into_iter()
            .map(|(part, field)| self.show(&field, &format!("{name}.{part}")));
        let control = Control {
            name,
            label: field::label(&field.name) + if field.is_usual { "" } else { " (optional)" },
            hint: format!("{} {how}", field.says),
            problem: self.problems.get(name),
            widget,
            value: if let Widget::Files { .. } = widget {
                self.typed.one(&format!("{name}.text")).to_owned()
            } else {
                chosen.join("\n")
            },
            choices: choices.into_iter().map(|it| (it.clone(), chosen.contains(&it.value))).collect(),
            inner: inner.collect::<Result<_, _>>()?,
        };
        control.render()
    }

    /// How a field is asked for, among what it chooses, and what more has to be said of it.
    fn widget(&self, field: &Field, name: &str) -> (Widget, Vec<Choice>, String) {
        let plain = |widget, how: &str| (widget, Vec::new(), how.to_owned());
        let among = |widget, choices: &[Choice]| (widget, choices.to_vec(), String::new());
        match &field.shape {
            Shape::Line(_) => plain(Widget::Input("text"), ""),
            Shape::Zone => {
                plain(Widget::Input("text"), "Name a place, such as Europe/Zurich; this form's times are read there.")
            }
            Shape::Number => plain(Widget::Input("number"), ""),
            Shape::Date => plain(Widget::Input("date"), ""),
            Shape::Deadline => plain(Widget::Input("date"), "The last day that is in time."),
            Shape::Moment | Shape::Start => {
                plain(Widget::Input("datetime-local"), &format!("On the clocks of {}.", self.zone))
            }
            // A radio button cannot be let go again.
            Shape::Word(words) if field.is_usual && !name.contains('.') && name != "role" => {
                among(Widget::Ticks("radio"), words)
            }
            Shape::Word(choices) | Shape::Known(choices) => among(Widget::Select, choices),
            Shape::Document => plain(Widget::Files { is_several: false }, ""),
            Shape::Table(_) => plain(Widget::Table { can_grow: false }, ""),
            Shape::Either(_) => plain(Widget::Table { can_grow: false }, "Fill in one of these."),
            Shape::Map => plain(Widget::Lines, "A line for each, written as name = value."),
            Shape::List(item) if let Shape::Word(choices) | Shape::Known(choices) = &**item => {
                among(Widget::Ticks("checkbox"), choices)
            }
            Shape::List(item) if matches!(**item, Shape::Document) => plain(Widget::Files { is_several: true }, ""),
            Shape::List(item) if matches!(**item, Shape::Table(_)) => plain(Widget::Table { can_grow: true }, ""),
            Shape::List(_) => plain(Widget::Lines, "A line for each."),
        }
    }

    /// The fields of a table, or the rows of a list and two empty ones, by their parts of a name.
    fn within(&self, shape: &Shape, name: &str) -> Vec<(String, Field)> {
        if let Shape::Table(fields) | Shape::Either(fields) = shape {
            return fields.iter().map(|field| (field.name.clone(), field.clone())).collect();
        }
        let Shape::List(item) = shape else { return Vec::new() };
        let rows = if matches!(**item, Shape::Table(_)) { self.typed.rows(name).saturating_add(2) } else { 0 };
        (0..rows)
            .zip(1_u32..)
            .map(|(at, number)| {
                (
                    at.to_string(),
                    Field { is_usual: true, ..Field::optional(&format!("entry {number}"), "", (**item).clone()) },
                )
            })
            .collect()
    }
}

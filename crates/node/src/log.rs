//! The node's own words: structured, on standard error, chosen by `PLENARY_LOG` and, while it runs, by its operator.

use std::{env, fmt, io, sync::OnceLock};

use rustix::fs::fstat;
use serde::{Deserialize, Serialize};
use thiserror::Error;
use tracing::{Event, Level, Subscriber};
use tracing_subscriber::{
    EnvFilter, Layer, Registry,
    filter::{LevelFilter, ParseError},
    fmt::{
        FmtContext, FormatEvent, FormatFields,
        format::{self, Writer},
        layer,
    },
    layer::SubscriberExt as _,
    registry::LookupSpan,
    reload,
    util::SubscriberInitExt as _,
};

/// What is logged unless the operator asks for something else.
const USUAL: &str = "info";

/// The filter of this process, once it logs.
static FILTER: OnceLock<reload::Handle<EnvFilter, Registry>> = OnceLock::new();

/// How an event is written.
#[derive(Clone, Copy, Debug, Deserialize, Eq, PartialEq, Serialize)]
#[serde(rename_all = "snake_case")]
pub enum Form {
    /// As a line for people.
    Text,
    /// As a line of JSON for programs.
    Json,
}

/// Why the filter stays as it is.
#[derive(Debug, Error)]
pub enum FilterError {
    /// The text is no filter.
    #[error("{0}; a filter is a level, or TARGET=LEVEL, or several with commas")]
    Text(#[from] ParseError),
    /// The process logs by other means.
    #[error("this process does not log by a filter of its own")]
    Foreign,
}

/// Begins to log by the filter in `PLENARY_LOG`. Does nothing else if the process logs already.
pub fn init(form: Form) -> Result<(), FilterError> {
    let filter = env::var("PLENARY_LOG").ok().filter(|text| !text.is_empty()).unwrap_or_else(|| USUAL.to_owned());
    let (filter, handle) = reload::Layer::new(parse(&filter)?);
    let lines = layer().with_writer(io::stderr).with_ansi(false);
    let lines = match form {
        Form::Json => lines.json().flatten_event(true).boxed(),
        Form::Text if is_journal() => lines.event_format(Journal(format::format().without_time())).boxed(),
        Form::Text => lines.boxed(),
    };
    // A second logger in one process is refused, which is as it should be.
    if tracing_subscriber::registry().with(filter).with(lines).try_init().is_ok() {
        drop(FILTER.set(handle));
    }
    Ok(())
}

/// The filter that is in force.
pub fn filter() -> Result<String, FilterError> {
    let handle = FILTER.get().ok_or(FilterError::Foreign)?;
    handle.with_current(ToString::to_string).map_err(|_| FilterError::Foreign)
}

/// Logs by another filter from now on.
pub fn choose(text: &str) -> Result<(), FilterError> {
    let filter = parse(text)?;
    FILTER.get().ok_or(FilterError::Foreign)?.reload(filter).map_err(|_| FilterError::Foreign)
}

/// Reads a filter. What is known to be noisy stays quiet unless it is named.
///
/// A word that is no level counts as a target, so without a level of its own "warning" would hide every error.
fn parse(text: &str) -> Result<EnvFilter, ParseError> {
    if text == "off" {
        return EnvFilter::try_new(text);
    }
    let quiet = plenary_consensus::NOISY_LOG_TARGETS.iter().map(|target| format!("{target}=warn,"));
    EnvFilter::try_new(quiet.fold("warn,libp2p_gossipsub=error,yamux=error,".to_owned(), |all, one| all + &one) + text)
}

/// The words of a filter that stand by themselves and are no level.
pub fn bare_targets(text: &str) -> impl Iterator<Item = &str> {
    text.split(',').filter(|word| !word.is_empty() && !word.contains('=') && word.parse::<LevelFilter>().is_err())
}

/// Whether standard error goes to systemd's journal.
fn is_journal() -> bool {
    let stream = env::var("JOURNAL_STREAM").unwrap_or_default();
    fstat(io::stderr()).is_ok_and(|here| stream == format!("{}:{}", here.st_dev, here.st_ino))
}

/// Lines for the journal, which has a clock of its own and takes an event's
/// priority from the beginning of each line.
struct Journal<T>(format::Format<format::Full, T>);

impl<S, N, T> FormatEvent<S, N> for Journal<T>
where
    S: Subscriber + for<'a> LookupSpan<'a>,
    N: for<'a> FormatFields<'a> + 'static,
    format::Format<format::Full, T>: FormatEvent<S, N>,
{
    fn format_event(&self, context: &FmtContext<'_, S, N>, mut writer: Writer<'_>, event: &Event<'_>) -> fmt::Result {
        let mut text = String::new();
        self.0.format_event(context, Writer::new(&mut text), event)?;
        let priority = match *event.metadata().level() {
            Level::ERROR => 3,
            Level::WARN => 4,
            Level::INFO => 6,
            Level::DEBUG | Level::TRACE => 7,
        };
        text.lines().try_for_each(|line| writeln!(writer, "<{priority}>{line}"))
    }
}

#[cfg(test)]
mod tests {
    use tracing::{enabled, subscriber::with_default};

    use super::*;

    #[test]
    fn what_is_noisy_stays_quiet_unless_it_is_named() {
        let filter = parse("debug").unwrap().to_string();
        assert!(["libp2p_gossipsub=error", "yamux=error", "debug"].iter().all(|it| filter.contains(it)), "{filter}");
        let filter = parse("debug,libp2p_gossipsub=trace").unwrap().to_string();
        assert!(filter.contains("libp2p_gossipsub=trace") && !filter.contains("gossipsub=error"), "{filter}");
        assert!(parse("plenary=loud").is_err());
    }

    #[test]
    fn trouble_is_logged_unless_a_level_says_otherwise() {
        //    filter, whether the node's errors are logged, and its warnings, and what it does
        for (text, logged) in [
            ("warning", [true, true, false]),
            ("plenary_net=debug", [true, true, false]),
            ("info", [true, true, true]),
            ("error", [true, false, false]),
            ("off,plenary_net=debug", [false, false, false]),
            ("off", [false, false, false]),
        ] {
            let asked = || [enabled!(Level::ERROR), enabled!(Level::WARN), enabled!(Level::INFO)];
            assert_eq!(with_default(Registry::default().with(parse(text).unwrap()), asked), logged, "{text}");
        }
    }
}

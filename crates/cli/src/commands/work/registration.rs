//! `plenary register`: somebody takes part in a meeting.

use plenary_input::timezone;
use plenary_procedure::{
    meeting::registration::MeetingRegister,
    record::{Capacity, RecordType},
    state::Mode,
    values::Text,
};

use crate::{
    args::{Entered, RegisterArgs, values::parse},
    client::session::Session,
    exit::Exit,
    problem::Problem,
    screen::Screen,
    submission::{Author, FollowUp},
};

/// Registers for a meeting.
pub fn run(args: &RegisterArgs, session: &Session<'_>, screen: &mut Screen<'_>) -> Result<Exit, Problem> {
    let author = Author::find(RecordType::MEETING_REGISTER, &[Capacity::Participant], session)?;
    let Entered { participant, received } = &args.entered;
    let body = MeetingRegister {
        meeting: Text(parse("the meeting", &args.meeting)?),
        mode: if args.mode == "onsite" { Mode::OnSite } else { Mode::Remote },
        instead_of: None,
        participant: participant.as_deref().map(|pid| parse("--for-participant", pid).map(Text)).transpose()?,
        received: received.as_deref().map(|time| timezone::moment(time).map(Text)).transpose()?,
    };
    let follow_up = FollowUp::then(format!("plenary meeting show {}", body.meeting));
    author.send(&body, &follow_up, (session, screen))
}

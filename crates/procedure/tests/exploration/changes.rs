//! The acts of random sequences that change the ground under others: people come and go, meetings move, and the
//! second edition of the rules comes into force.

use crate::{
    chances::{Event, Make, act, ago, together},
    rows::who,
    scene::{DAY_MS, SPEAKERS, Scene},
};

/// Each act with its weight.
pub(crate) const CHANCES: [(u16, Make); 10] = [
    (2, activate),
    (1, |_| act("participant.enroll", "tsb", "pid=who:dora key=key:dora organization=swisscom".to_owned())),
    (1, |scene| {
        let fields = format!("organization={} since={}", scene.pick(1, &["caict", "swisscom"]), scene.day(0));
        act("affiliation.change", &scene.by(scene.speaker(0)), fields)
    }),
    (2, leave),
    (4, come_back),
    (1, |scene| {
        let name = scene.anybody(0);
        let signers = format!("{}+{name}/new-key~{name}-device", scene.by(name));
        act("key.add", &signers, format!("who=who:{name} key=key:{name}-device"))
    }),
    (1, postpone),
    (1, |scene| act("meeting.cancel", &together(scene, "chair"), format!("meeting={}", scene.meeting()))),
    (1, |scene| {
        let (meeting, day) = (scene.meeting(), &ago(scene)[..10]);
        act("meeting.register-list", "tsb", format!("meeting={meeting} registrations=registrations:anna,ben@{day}"))
    }),
    (1, rescind),
];

/// With the least notice or a little more, so that calls and meetings are under way when the edition begins.
fn activate(scene: &Scene<'_>) -> Event {
    let from = scene.after_days(14).plus_ms(u64::from(scene.dice[0]) * DAY_MS / 24);
    act("rules.activate", "swisscom/operator+tsb/operator+tsag/operator", format!("from={from}"))
}

fn leave(scene: &Scene<'_>) -> Event {
    let name = scene.speaker(0);
    let signer = if scene.seldom(1, 4) { "tsb".to_owned() } else { scene.by(&format!("{name}/participant")) };
    act("participant.leave", &signer, format!("participant=who:{name}"))
}

fn come_back(scene: &Scene<'_>) -> Event {
    let away = SPEAKERS.into_iter().find(|name| scene.world.minutes.voices.is_away(&who(name)));
    let name = away.unwrap_or_else(|| scene.speaker(0));
    act("participant.return", &scene.by(&format!("{name}/participant")), format!("participant=who:{name}"))
}

fn postpone(scene: &Scene<'_>) -> Event {
    let ahead = scene.pick(0, &[50, 30]);
    let (starts, ends) = (scene.day(ahead), scene.day(ahead + 2));
    let (due, register) = (scene.day(ahead - 12), scene.day(ahead - 7));
    let dates = format!("starts={starts} ends={ends} contributions=\"by {due}\" registration=\"by {register}\"");
    act("meeting.amend", "tsb", format!("meeting={} {dates}", scene.meeting()))
}

/// The last redaction is taken back.
fn rescind(scene: &Scene<'_>) -> Event {
    let Some(kept) = scene.world.kept().get("document.redact") else { return leave(scene) };
    let subject = &kept.subjects[usize::from(scene.dice[1]) % kept.subjects.len()];
    act("record.rescind", "tsag/parent", format!("record=id:document.redact subject={subject}"))
}

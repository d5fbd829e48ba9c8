//! What pages call the frequent acts; all others go by the sentence of their type.

use plenary_procedure::record::RecordType;

/// An act, the words on its button, and what follows from it.
const FREQUENT: &[(RecordType, &str, &str)] = &[
    (
        RecordType::MEETING_REGISTER,
        "Register",
        "You can change how you take part, or cancel, until the meeting is closed.",
    ),
    (RecordType::MEETING_UNREGISTER, "Cancel a registration", "You can register again until the meeting is closed."),
    (
        RecordType::CONTRIBUTION_SUBMIT,
        "Submit a contribution",
        "It gets a number, and can be revised or withdrawn until a meeting has dealt with it.",
    ),
    (RecordType::CONTRIBUTION_REVISE, "Revise", "The earlier text stays on record beside the new one."),
    (RecordType::CONTRIBUTION_WITHDRAW, "Withdraw", "It keeps its number, and no meeting deals with it."),
    (
        RecordType::CONTRIBUTION_LATE_ADMIT,
        "Admit a late contribution",
        "The meeting then decides whether it deals with it.",
    ),
    (RecordType::CONTRIBUTION_LATE_DECIDE, "Decide on a late contribution", ""),
    (RecordType::CONTRIBUTION_CONFIRM, "Confirm that it is yours", "It then stands on your own word."),
    (
        RecordType::CONTRIBUTION_DISPUTE,
        "Dispute it",
        "It stays on record, marked as disputed, until you confirm or revise it.",
    ),
    (RecordType::CONTRIBUTION_DISPOSE, "Record its outcome", "It cannot be revised afterwards."),
    (RecordType::DOCUMENT_SUBMIT, "Submit a document", "It gets the next number of its series."),
    (RecordType::DOCUMENT_REVISE, "Revise the document", "The earlier text stays on record beside the new one."),
    (RecordType::DOCUMENT_WITHDRAW, "Withdraw the document", "It keeps its number, and no meeting deals with it."),
    (RecordType::DOCUMENT_DISPOSE, "Record the document's outcome", "It can still be revised, and not be withdrawn."),
    (
        RecordType::POSITION,
        "State a position",
        "Positions are weighed by their reasons and never counted. You can change yours while the call is open.",
    ),
    (
        RecordType::OBJECTION_RAISE,
        "Object",
        "The text is not approved until you withdraw the objection or the chair disposes of it, with reasons.",
    ),
    (RecordType::OBJECTION_RESPOND, "Answer", "The objection stays open until it is withdrawn or disposed of."),
    (RecordType::OBJECTION_WITHDRAW, "Withdraw the objection", "It stands in the way of the text no more."),
    (
        RecordType::OBJECTION_DISPOSE,
        "Dispose of the objection",
        "An objection that is overruled stays named beside the deliverable.",
    ),
    (RecordType::AGENDA_PUBLISH, "Publish the agenda", "It takes the place of the revision before."),
    (RecordType::MEETING_ANNOUNCE, "Announce a meeting", "Its deadlines judge all registrations and contributions."),
    (RecordType::MEETING_AMEND, "Amend the notice", ""),
    (RecordType::MEETING_OPEN, "Open the meeting", ""),
    (RecordType::MEETING_CLOSE, "Close the meeting", ""),
    (RecordType::DECISION_RECORD, "Record a decision", ""),
    (RecordType::ACTION_OPEN, "Open an action", ""),
    (RecordType::ACTION_CLOSE, "Close the action", ""),
    (RecordType::WORK_ITEM_PROPOSE, "Propose a work item", ""),
    (RecordType::WORK_ITEM_WITHDRAW, "Withdraw the proposal", ""),
    (RecordType::WORK_ITEM_ADOPT, "Adopt a work item", "Its editors can then publish drafts."),
    (
        RecordType::BASELINE_PUBLISH,
        "Publish a draft",
        "Only a stable draft can be put to the group. Another text ends a call that is under way.",
    ),
    (RecordType::CALL_OPEN, "Open a call", "The group is asked about exactly this text."),
    (RecordType::IPR_CALL, "Record the call for patents", ""),
    (RecordType::CALL_EXTEND, "Give more time", "Each participant or organisation can ask for that once in a call."),
    (RecordType::CALL_RESUME, "Resume the call", ""),
    (RecordType::CALL_CLOSE, "Close the call", "The outcome is determined next."),
    (RecordType::DETERMINE, "Determine the outcome", "Participants can challenge it."),
    (
        RecordType::DETERMINATION_CHALLENGE,
        "Challenge the outcome",
        "The text is neither sent nor published until the challenge is answered.",
    ),
    (RecordType::CHALLENGE_ANSWER, "Answer the challenge", ""),
    (RecordType::TRANSMIT, "Send to the parent group", ""),
    (RecordType::DELIVERABLE_PUBLISH, "Record its publication", ""),
    (RecordType::PARENT_ACKNOWLEDGE, "Acknowledge its receipt", ""),
    (RecordType::PARENT_DISPOSE, "Record the parent group's decision", ""),
    (RecordType::REPORT_SUBMIT, "Submit the report", ""),
    (RecordType::REPORT_APPROVE, "Approve the report", ""),
    (
        RecordType::ATTENDANCE_SEAL,
        "Record attendance",
        "Counts are public; the list is read by secretariat, chair and parent group.",
    ),
    (
        RecordType::PARTICIPANT_LIST_REPORT,
        "Report the list of participants",
        "Counts are public; the list is read by secretariat, chair and parent group.",
    ),
    (
        RecordType::PARTICIPANT_ENROLL,
        "Enrol a participant",
        "Name and address go into a vault, where they can be erased; the ledger gets commitments to them.",
    ),
    (RecordType::PARTICIPANT_RECTIFY, "Correct personal data", ""),
    (RecordType::PARTICIPANT_RETURN, "Return to the group", ""),
    (RecordType::ORGANIZATION_REGISTER, "Register an organisation", ""),
    (RecordType::ROLE_APPOINT, "Appoint to a role", ""),
    (RecordType::LIAISON_RECORD, "Record a statement that came in", ""),
    (RecordType::LIAISON_DRAFT, "Draft a liaison statement", ""),
    (RecordType::LIAISON_APPROVE, "Approve the statement", ""),
    (RecordType::LIAISON_SEND, "Record that it was sent", ""),
    (RecordType::LIAISON_CLOSE, "Close the statement", ""),
    (RecordType::RULESET, "Bind a group to its terms", "A new group is established next."),
    (RecordType::GROUP_ESTABLISH, "Establish a group", "Its secretariat can then invite people."),
    (
        RecordType::PARTICIPANT_ADMIT,
        "Admit people",
        "The ledger then takes their joining records, and they can sign in.",
    ),
    (RecordType::ORGANIZATION_REGISTER_LIST, "Register organisations", ""),
    (RecordType::MEETING_REGISTER_LIST, "Register people", ""),
    (RecordType::MEETING_CANCEL, "Cancel the meeting", ""),
    (RecordType::TITLE_CORRECT, "Correct the title", "The record with the error stays as it is."),
    (RecordType::RECORD_CORRECT, "Correct a date or a count", "The record with the error stays as it is."),
    (RecordType::RECORD_VOID, "Take it back", "It stays in the ledger, marked void."),
    (RecordType::ERASURE_REQUEST, "Have personal data erased", "They cannot be brought back."),
    (
        RecordType::KEY_RECOVER,
        "Replace a lost key",
        "All other keys of that person end. Compare the key's code with them first.",
    ),
    (RecordType::KEY_ADD, "Add a key", "Your other keys stay in force."),
    (RecordType::KEY_REVOKE, "End a key", "What it has signed stays signed, and its sessions end."),
];

/// The words on an act's button.
pub(crate) fn verb(act: RecordType) -> &'static str {
    FREQUENT.iter().find(|(it, ..)| *it == act).map_or_else(|| act.says().trim_end_matches('.'), |(_, verb, _)| verb)
}

/// What follows from an act, where that is worth saying.
pub(crate) fn consequence(act: RecordType) -> &'static str {
    FREQUENT.iter().find(|(it, ..)| *it == act).map_or("", |(.., follows)| follows)
}

/// Whether an act is about validators, editions or nodes' keys, which are for the command line.
pub(crate) fn needs_command(act: RecordType) -> bool {
    ["validators.", "rules."].iter().any(|start| act.as_str().starts_with(start)) || act == RecordType::KEY_ENTRUST
}

/// The acts that add to the list at an address.
pub(crate) fn of_list(page: &str) -> &'static [RecordType] {
    match page {
        "meetings" => &[RecordType::MEETING_ANNOUNCE],
        "contributions" => &[RecordType::CONTRIBUTION_SUBMIT],
        "deliverables" | "proposals" => &[RecordType::WORK_ITEM_PROPOSE, RecordType::WORK_ITEM_ADOPT],
        "participants" => &[RecordType::PARTICIPANT_ENROLL, RecordType::PARTICIPANT_LIST_REPORT],
        "organisations" => &[RecordType::ORGANIZATION_REGISTER],
        "papers" => &[RecordType::DOCUMENT_SUBMIT],
        "decisions" => &[RecordType::DECISION_RECORD],
        "actions" => &[RecordType::ACTION_OPEN],
        "liaisons" => &[RecordType::LIAISON_RECORD, RecordType::LIAISON_DRAFT],
        _ => &[],
    }
}

/// The pages that belong with the list at an address, for a member or for the secretariat.
pub(crate) fn beside_list(page: &str, is_secretariat: bool) -> impl Iterator<Item = (&'static str, &'static str)> {
    let saved = ["lists/participants", "lists/organisations", "lists/contributions"]
        .into_iter()
        .find(|it| it.strip_prefix("lists/") == Some(page));
    let invitations = (is_secretariat && page == "participants").then_some(("Invitations", "invitations"));
    let brought = saved.filter(|_| is_secretariat).map(|_| ("Bring in a list", "lists"));
    [invitations, brought, saved.map(|page| ("Print or save", page))].into_iter().flatten()
}

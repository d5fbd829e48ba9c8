//! The rules, as data: what each says, where it comes from, and who may waive it.
//!
//! Numbers such as the twelve days are not here but in the group's rule set.
//! `docs/rules.md` is written from this table.

use crate::rules::rule::{Rule, Waiver};

pub mod citation;
pub mod rule;

/// Makes the rules, and the list of them all, out of one table, a row each:
///
/// ```text
/// ID = "What it says." from "the clause" "its edition", analogy, waived_by(Whom);
/// ```
///
/// A rule of the ledger's own comes from no clause. `first "…"` is what edition 1 cites for it, where that is another.
/// After the commas stand the methods of `Rule` that make it differ.
macro_rules! rules {
    ($($(#[$doc:meta])* $id:ident = $says:literal $(from $clause:literal $edition:literal)? $(first $first:literal)?
        $(, $differs:ident $(($by:ident))?)*;)+) => {
        $($(#[$doc])* pub const $id: Rule = Rule::ledger(stringify!($id), $says)
            $(.from($clause, $edition))? $(.first($first))? $(.$differs($(Waiver::$by)?))*;)+

        /// Every rule, in the order of ids.
        pub const RULES: &[&Rule] = &[$(&$id),+];
    };
}

rules! {
    /// The record belongs to this ledger.
    L01 = "A record is taken by the ledger that it names, and by no other.";
    /// The record's times fit ledger time.
    L02 = "It happened before it was signed, and the ledger takes it between `signed` and `expires`.";
    /// The keys are in force.
    L03 = "Each signature is made with a key that its signer holds at ledger time.";
    /// The roles are in force.
    L04 = "Each record type has its signers, who hold the role that they sign in.";
    /// The body has the form of its type.
    L05 = "The body has exactly the fields of its type, each of the form described.";
    /// What the record names is known.
    L06 = "What a record refers to is recorded already.";
    /// Nothing is recorded twice.
    L07 = "Nothing is recorded twice; a later record names what it supersedes.";
    /// A deadline's instant follows from its words.
    L08 = "The instants of a notice follow from its words and its own table of offsets.";
    /// A step follows the one before it.
    L09 = "Each step follows the one that its subject is at.";
    /// One change of validators at a time.
    L10 = "The validators change one epoch at a time, two blocks after the record; the closing checkpoint of the epoch before is recorded first.";
    /// A quorum of the seats agrees.
    L11 = "Who runs a quorum of the present seats signs a change of validators.";
    /// Policy and validators fit.
    L12 = "A policy and its validators name the same 1 to 21 seats and this log, and no two purposes share a key.";
    /// Keys are fresh and proven.
    L13 = "Every seat has keys that were published and proven before, and a cosigning key that no policy has had.";
    /// Newcomers follow the ledger.
    L14 = "A newcomer has cosigned a head of the present epoch that is 10,000 heights old at most.";
    /// An epoch is closed.
    L15 = "An epoch is closed by the checkpoint of its last block, which a quorum of its validators cosigned.";
    /// An edition is announced.
    L16 = "Who runs a quorum of the seats puts the next edition of the rules in force, 14 days ahead; a younger ledger needs no longer notice than it is old.";
    /// No key replaces itself.
    L17 = "From edition 2 on, new keys of an organisation need two of three: its key, its spare, and who vouches for it; without the spare they wait for 14 days, are confirmed, and wait for another day.";
    /// What cannot be undone waits.
    L18 = "From edition 2 on, a group is closed 14 days after its closing is recorded; until then the parent group, or who runs a quorum of the seats, can take that back, and a redaction as well.";
    /// A table of offsets has an end.
    L19 = "From edition 2 on, the secretariat renews a group's table of offsets; a record that is judged beyond its end says so, since a day may then begin an hour off.";
    /// Typing errors.
    L20 = "From edition 2 on, the secretariat corrects typing errors in a title or in an organisation's name: three characters, or a quarter of them.";
    /// Passkeys.
    L21 = "From edition 2 on, a member's key may be a passkey; one of localhost only on a ledger that replays the past.";
    /// Several keys.
    L22 = "From edition 2 on, a key in force and a new one sign for adding it. A person's key ends itself; another one is ended by two of theirs that are 14 days old, or by the secretariat.";
    /// Admission.
    L23 = "From edition 2 on, a person may sign their own enrolment. It is taken once the secretariat has admitted it by its id.";

    /// Group ids are unique.
    R01 = "A group is established once." first "circular 1 (2017)";
    /// The parent group acts for itself.
    R02 = "What the parent group decides, the parent group signs." first "ToR 2.4 (2017)";
    /// A circular follows the decision.
    R03 = "A circular announces what the parent group has decided." from "ToR 2.15" "2017" first "circular 1 (2017)", flag;
    /// Terms are amended by a decision.
    R04 = "The parent group amends the terms by a rule set that supersedes the one before; a call opened under that one is not determined under the new."
        first "ToR 2.4 (2017)";
    /// Extension in time.
    R05 = "An extension is decided while the group lives." first "ToR 2.16 (2017)", flag;
    /// No call is left open.
    R06 = "A group concludes when no deliverable is in a call, names what it leaves unfinished, and opens no call after.";
    /// The group lives.
    R07 = "The group works within its lifetime, counted in months from its first meeting."
        from "ToR 2.16" "2017", stated, waived_by(Parent);
    /// Milestones.
    R08 = "The first meeting takes place by the milestone of the terms." from "ToR 2.16" "2017", stated, flag;
    /// The parent can extend in time.
    R09 = "The parent group, which alone extends the lifetime, meets before it ends." first "ToR 2.16 (2017)", flag;
    /// The chair comes from the parent.
    R10 = "The parent group appoints the chair." from "circular 4" "2017";
    /// Vice-chairs come from the group.
    R11 = "Vice-chairs are appointed by whom the terms name; members or not makes no difference."
        from "circular 4" "2017", stated, waived_by(Parent);
    /// Who may act as chair.
    R12 = "A vice-chair acts for the chair, until a stated day."
        from "Resolution 1, 3.3" "Hammamet 2016", analogy, flag;
    /// No gap in the chair.
    R14 = "When a chair's role ends somebody else chairs, or the calls that run are suspended.", flag;
    /// Interests change with the employer.
    R15 = "Roles are re-evaluated when their holder's affiliation changes."
        from "W3C Process, conflict of interest" "2026", analogy, flag;
    /// Interests are declared.
    R16 = "Who has an interest in a matter declares it, and does not decide on it."
        first "W3C Process, conflict of interest (2026), by analogy";
    /// Co-chairs.
    R17 = "Co-chairs sign as the rule set says: any of them, or all who are in office.";
    /// No personal data.
    R20 = "No personal data enters the ledger: fields that are not listed are refused." first "Annex 2 (2017)";
    /// Participants come from member countries.
    R21 = "A participant is from a country that is a member of ITU." from "circular 5" "2017";
    /// Revocation does not reach back.
    R22 = "A key signs until it is replaced or revoked; what it signed before stays signed.";
    /// Registration in time.
    R23 = "Participants register the stated days before the meeting." from "circular 10" "2017", stated, flag;
    /// Attendance adds up.
    R24 = "A participant list's counts add up, and none is so small that it points at somebody.";
    /// Claims of attendance.
    R25 = "Attendance is claimed from the opening of the meeting until it is over and its report approved, self-attested.";
    /// People's data can be corrected and erased.
    R27 = "Identity can be corrected and erased; the records of that name a pid and classes, and what was erased does not come back.";
    /// Leaving.
    R28 = "From edition 2 on, whoever leaves the group holds no role and does no work in it until they return; what they did stays.";
    /// Notice of meetings.
    R30 = "A meeting is announced the stated days before it starts."
        from "ToR 2.9" "2017", stated, waived_by(ChairAndSecretariat);
    /// The terms' days for contributions.
    R31 = "Contributions are due the stated calendar days before the meeting takes place."
        from "ToR 2.10" "2017", stated, waived_by(ChairAndSecretariat);
    /// Deadlines stay.
    R32 = "A deadline that was published is moved later, never earlier.", flag;
    /// The authority to waive.
    R33 = "A waiver is signed by who may waive that rule.";
    /// The agenda.
    R34 = "The agenda allocates documents that are on time or admitted." from "A.1 3.2.5" "2016", analogy, flag;
    /// Meetings open and close in order.
    R35 = "A meeting is opened, and then closed, by its chair.";
    /// The patent question.
    R36 = "The chair has asked the patent question before a text is agreed." from "A.1 1.4.6" "2016", analogy;
    /// Approval of reports.
    R37 = "A meeting approves its report before it ends, or else the chair does so afterwards."
        from "A.1 1.7.3" "2016", analogy;
    /// Entered soon after receipt.
    R38 = "What the secretariat receives is entered within the stated days: working days, from edition 2 on." from "A.1 3.2.4" "2016", analogy, flag;
    /// Temporary documents in time.
    R39 = "A temporary document is there seven days before the meeting, or two before a report's discussion; the chairs' at any time."
        from "A.1 3.3.3" "2016", analogy, flag;
    /// Decisions have a basis.
    R40 = "A decision states its basis, and what is the group's to decide is not the chair's."
        first "TSB tutorial on consensus (2016), by analogy";
    /// Cancelled meetings.
    R41 = "A meeting is cancelled by the secretariat in agreement with the chair; its contributions are held for the next one."
        first "A.1 1.3.3 (2016), by analogy";
    /// Action items in time.
    R42 = "An action item is closed by its due day.", flag;
    /// The minimum contents of a report.
    R43 = "A meeting's report holds the organization of work, references, results, future work, meetings and liaisons."
        from "A.1 1.7.1" "2016", analogy, flag;
    /// The plan of meetings.
    R44 = "The group decides and announces its plan of meetings." from "ToR 2.9" "2017", flag;
    /// Closed working groups.
    R45 = "A working group that is closed is given no new work.";
    /// Other bodies.
    R46 = "The group works together with other bodies." from "ToR 2.2" "2017", flag;
    /// Tasks.
    R47 = "The group's work serves the tasks of its terms." from "ToR 2.3" "2017", flag;
    /// Two groups.
    R48 = "A text that concerns another group is made known there." from "A.1 3.2.9" "2016", analogy, flag;
    /// Reservations.
    R50 = "A number that was reserved lapses with the meeting's deadline; the reservation explains the gap.";
    /// The deadline of the notice.
    R51 = "A contribution meets the deadline that the meeting's notice states; a late one is held for the next meeting."
        from "A.1 3.2.5" "2016", analogy, waived_by(ChairAndSecretariat);
    /// The working language.
    R52 = "Contributions are in the working language." from "ToR 2.11" "2017", stated, waived_by(Chair);
    /// The template.
    R53 = "Contributions use the template." from "circular 8" "2017", flag;
    /// Numbers.
    R54 = "A number is given once and never again, also after withdrawal.";
    /// Revisions.
    R55 = "A revision continues the current one, from the same source; who merges texts is one of their sources, or an editor.";
    /// Late revisions.
    R56 = "A revision or addendum meets the deadline too; a late one is marked, beside the last one on time."
        from "A.1 3.2.5" "2016", analogy, flag;
    /// Corrigenda.
    R57 = "A corrigendum corrects, and comes from the source; obvious errors the secretariat corrects with the chair."
        from "A.1 1.8.2.5" "2016", analogy;
    /// Withdrawal.
    R58 = "A contribution is withdrawn before the meeting has decided on it.";
    /// Late contributions in two steps.
    R59 = "A late contribution is admitted first; the meeting decides then." from "A.1 3.2.5" "2016", analogy;
    /// Dispositions.
    R60 = "A contribution is disposed of once its meeting is open, or by an electronic or working-group meeting that is.";
    /// Redactions.
    R61 = "A text that must go gives way to another; number and record stay, and redactions are counted.";
    /// Holders.
    R62 = "Who runs a validator attests to hold a text, which is available when the stated number of them do, or to have destroyed one that was redacted.";
    /// Dormant items.
    R63 = "A work item may be discontinued when two meetings brought no contribution to it."
        from "A.1 1.4.7" "2016", analogy, flag;
    /// Gaps.
    R64 = "A gap in the numbers of deliverables is explained by a record.", flag;
    /// Scope.
    R65 = "A changed scope rests on a decision of the group, of a working group or of the parent.", flag;
    /// Returns.
    R66 = "A contribution that does not meet a rule of form is returned by the secretariat with the chair, naming the rule."
        from "A.1 3.2.7" "2016", analogy;
    /// Software.
    R67 = "Software is submitted together with its software copyright statement."
        from "A.1 3.1.7" "2016", analogy, flag;
    /// Restricted documents.
    R68 = "A document is restricted by a decision of the group." from "A.1 1.7.6" "2016", analogy, flag;
    /// What came by e-mail.
    R69 = "What the secretariat enters for somebody, its author confirms or disputes.", flag;
    /// One way only.
    R70 = "A declaration on patents is irrevocable: only a more favourable one supersedes it (option 3 by 2 or 1, 2 by 1, or with a condition less)."
        from "Common Patent Policy, guidelines" "2022", analogy;
    /// Option 3 blocks.
    R71 = "No text is agreed while a declaration of option 3 stands against it, in whatever version, or a contribution in it; without a waiver the determination is refused."
        from "Common Patent Policy 2.3" "2022", analogy, waived_by(Chair);
    /// Option 3 names the patents.
    R72 = "A declaration of option 3 names each patent, describes it, and names the portions of the text."
        from "Common Patent Policy, form" "2022", analogy;
    /// General declarations promise.
    R73 = "A general declaration is of option 1 or 2." from "Common Patent Policy, general form" "2022", analogy;
    /// Third parties' patents.
    R74 = "Who holds patents that a third party disclosed is asked; nothing is asserted about them."
        from "Common Patent Policy, guidelines" "2022", analogy, flag;
    /// From the outset.
    R75 = "Patents are disclosed from the outset; a disclosure after approval is taken, and stays visible on the text."
        from "Common Patent Policy 1" "2022", analogy, flag;
    /// Actions have a date.
    R80 = "A liaison statement for action says until when a reply is asked for." from "A.1 1.5.1" "2016", analogy;
    /// Who approves a liaison statement.
    R81 = "A liaison statement is approved by a meeting, or between meetings by the chair after consulting the management team."
        from "A.1 1.5.1" "2016", analogy;
    /// Liaison statements are answered in time.
    R82 = "What a liaison statement asks for is done by its reply date." from "A.1 1.5.1" "2016", analogy, flag;
    /// One report for each meeting.
    R85 = "Each meeting of the parent group gets one progress report." first "A.1 Appendix I (2016), by analogy", flag;
    /// Reports in time.
    R86 = "A report is sent the stated calendar days before the parent group's meeting; seven where the rule set states none."
        first "A.1 3.3.3 (2016), by analogy", flag;
    /// The final report comes before the end.
    R87 = "A group is closed when it has sent its final report.", flag;
    /// The final report is complete.
    R88 = "The final report lists every meeting, every deliverable and every disclosure of patents.", flag;
    /// Nothing is rewritten.
    R90 = "A correction names a field of the original and another value of its kind; the original is never rewritten.";
    /// Both are shown.
    R91 = "A correction is listed beside what it corrects, and both are shown.";
    /// Voiding.
    R92 = "A record is voided by its author with the secretariat while nothing depends on it, and stays in the ledger, marked.";
    /// Evidence of an extension.
    R93 = "An extension names the document that holds the decision." first "ToR 2.16 (2017)", flag;
    /// The past stands.
    R95 = "A rule set judges what is recorded after it, whatever day its decision names, and never what stands before it.", flag;
    /// A closed group.
    R99 = "When the parent group has closed a group, only corrections, erasures, keys, attestations and who answers for people's data are recorded in it.";
    /// Length of a call.
    R100 = "A call runs the stated days, or is put while the group meets; a waiver is for one call."
        from "A.8 4" "2008", analogy, waived_by(ChairAndSecretariat);
    /// The text is frozen.
    R101 = "What is agreed is the text that was called, in its final form."
        from "Resolution 1, 9.5.5" "Hammamet 2016", analogy;
    /// Objections have grounds.
    R102 = "An objection names the clause, its reasons, and the change that would resolve it or that none would."
        first "A.8 4 (2008), by analogy";
    /// Objections are disposed of.
    R103 = "Every objection is disposed of with a reason, and none is upheld, before a text is agreed."
        first "ToR 2.12 (2017)";
    /// No conflict.
    R104 = "Who decides on a text is neither its editor nor an objector; a vice-chair stands in."
        first "W3C Process, conflict of interest (2026), by analogy";
    /// No counting.
    R105 = "Nothing is approved by a count: the chair determines, and says why." first "ToR 2.12 (2017)";
    /// Reservations are annexed.
    R106 = "Reservations are annexed to what is agreed." from "Resolution 1, 9.5.4" "Hammamet 2016", analogy;
    /// Challenges.
    R107 = "A determination is challenged within the days of the rule set, to the meeting first and then to the parent group.";
    /// Reopening.
    R108 = "What was agreed is reopened only for new information, by a call that names the one before."
        from "W3C Process, reopening a decision" "2026", analogy;
    /// Obvious errors.
    R109 = "The secretariat corrects obvious errors in an agreed text with the chair's agreement; any other change needs a call."
        from "A.1 1.8.2.5" "2016", analogy;
    /// Transmission in time.
    R110 = "Deliverables are sent the stated calendar days before the parent group's meeting."
        from "ToR 2.3" "2017", stated, waived_by(Parent);
    /// Only approved texts are transmitted.
    R111 = "Only approved deliverables are sent to the parent group." from "ToR 2.3" "2017";
    /// The participant list goes along.
    R112 = "The participant list is reported to the parent group." from "ToR 2.6" "2017", flag;
    /// What is published is what was agreed.
    R113 = "What is published is the text that was agreed, with the corrections on record.";
    /// Who states positions.
    R114 = "Who took part in the group when a call was opened states a position in it; what others state is a comment.", flag;
    /// Consensus.
    R115 = "A deliverable is approved by consensus." from "ToR 2.12" "2017";
    /// One closing time.
    R116 = "From edition 2 on, a call has one closing time, which the chair may call in the room; a later position is a comment.", flag;
    /// One position.
    R117 = "From edition 2 on, each has one position: an objection takes the place of what was stated before, and is withdrawn before anything else is.";
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::rules::rule::Severity;

    #[test]
    fn ids_are_different_and_only_waivable_rules_have_a_waiver() {
        for (at, rule) in RULES.iter().enumerate() {
            assert!(RULES[..at].iter().all(|other| other.id != rule.id), "{} stands twice", rule.id);
            let is_waivable = rule.severity == Severity::Waivable;
            assert_eq!(is_waivable, rule.waiver != Waiver::Nobody, "{}", rule.id);
            assert_eq!(Rule::find(rule.id), Some(*rule));
        }
    }

    #[test]
    fn a_citation_names_the_edition() {
        assert_eq!(R31.cite(), "ToR 2.10 (2017)");
        assert_eq!(R51.cite(), "A.1 3.2.5 (2016), by analogy");
    }
}

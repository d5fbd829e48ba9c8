//! A record being applied: what it reads, what it changes, and what the rules find.

use std::{
    collections::{BTreeMap, BTreeSet, btree_map::Entry},
    sync::Arc,
};

use plenary_core::{
    Date, Digest, Fact, Finding, Heading, MemberKey, Moment, Name, Outcome, RecordFile, Subject, SubjectKey,
};
use serde::de::DeserializeOwned;

use crate::{
    act::{
        body::Body,
        context::{Context, ReadEntry},
        judgement::{Findings, Judgement, Named},
    },
    record::{Capacity, GroupRefusal, RecordRefusal, RecordType, Refusal, misstated},
    rules::{self, citation::Citations, rule::Rule},
    state::{Annex, Contribution, Group, Noun, Parameters, Participant, Ruleset, Standing, SubjectState},
    values::{Document, Edition, Label, Number, PACKAGE_MAX, Pid, document::manifest},
};

pub(crate) mod body;
pub(crate) mod clock;
pub mod context;
pub(crate) mod definition;
pub(crate) mod judgement;

/// Finds a type of record by its word.
///
/// The rules of one record ask for the type of another one, while the list of types stands above all rules.
pub(crate) type Types = fn(&str) -> Option<RecordType>;

/// Why applying a record ended early.
#[derive(Debug)]
pub(crate) enum Stop {
    /// A rule forbids the record.
    Refused(Box<Refusal>),
    /// The state could not be read; the caller of the view holds the error.
    View,
}

impl<R: Into<Refusal>> From<R> for Stop {
    fn from(refusal: R) -> Self {
        Self::Refused(Box::new(refusal.into()))
    }
}

/// What a record can see of the ledger before it.
pub(crate) trait Source {
    /// The state of a subject.
    fn state(&mut self, subject: &Subject) -> Result<Option<Arc<SubjectState>>, Stop>;

    /// The entry of a record that was taken.
    fn entry(&mut self, record: &Digest) -> Result<Option<Arc<ReadEntry>>, Stop>;

    /// How many entries a subject's chain has.
    fn chain_length(&mut self, subject: &Subject) -> Result<u64, Stop>;
}

/// A record that was taken, and what the ledger found.
pub(crate) struct Taken {
    /// Its type, unless it has none that is known.
    pub(crate) record_type: Option<RecordType>,
    pub(crate) file: RecordFile,
    pub(crate) outcome: Outcome,
}

/// A signer, with the role read and the key found under the record.
#[derive(Clone, Debug, Eq, PartialEq)]
pub(crate) struct Signatory {
    pub(crate) who: Name,
    pub(crate) capacity: Capacity,
    pub(crate) key: String,
}

/// The manifest of a package that a record brings, which is neither empty nor too long.
pub(crate) fn package(documents: &[Document]) -> Result<Digest, Refusal> {
    if (1..=PACKAGE_MAX).contains(&documents.len()) {
        return Ok(manifest(documents));
    }
    Err(RecordRefusal::List { field: "documents" }.into())
}

/// A list has an entry, none twice, and no more than `most`.
pub(crate) fn check_list<T: Ord>(
    field: &'static str,
    entries: impl ExactSizeIterator<Item = T>,
    most: usize,
) -> Result<(), Refusal> {
    let length = entries.len();
    if (1..=most).contains(&length) && entries.collect::<BTreeSet<_>>().len() == length {
        return Ok(());
    }
    Err(RecordRefusal::List { field }.into())
}

pub(crate) struct Act<'a> {
    record: &'a Heading,
    body: &'a Body<'a>,
    id: Digest,
    record_type: RecordType,
    types: Types,
    context: &'a Context,
    source: &'a mut (dyn Source + 'a),
    signatories: Vec<Signatory>,
    group: Option<Group>,
    /// Where the clauses of its findings come from.
    pub(crate) citations: Citations,
    /// What was read, with what the record has changed so far.
    known: BTreeMap<SubjectKey, Option<Arc<SubjectState>>>,
    changed: BTreeSet<Subject>,
    findings: Findings,
    number: Option<String>,
}

/// A record, and the keys that sign it, as OpenSSH writes them.
pub(crate) struct Signed<'a> {
    pub(crate) record: &'a Heading,
    pub(crate) body: &'a Body<'a>,
    pub(crate) id: Digest,
    pub(crate) keys: Vec<String>,
}

impl<'a> Act<'a> {
    pub(crate) fn new(
        Signed { record, body, id, keys }: Signed<'a>,
        (record_type, types): (RecordType, Types),
        context: &'a Context,
        source: &'a mut (dyn Source + 'a),
    ) -> Result<Self, Stop> {
        let mut signatories = Vec::with_capacity(record.signers.len());
        for (signer, key) in record.signers.iter().zip(keys) {
            let capacity = Capacity::parse(signer.role.as_str())
                .filter(|capacity| capacity.since() <= context.edition)
                .ok_or_else(|| Stop::from(RecordRefusal::UnknownRole(signer.role.clone())))?;
            signatories.push(Signatory { who: signer.who.clone(), capacity, key });
        }
        Ok(Self {
            record,
            body,
            id,
            record_type,
            types,
            context,
            source,
            signatories,
            group: None,
            citations: if context.edition == Edition::One { Citations::First } else { Citations::Ledger },
            known: BTreeMap::new(),
            changed: BTreeSet::new(),
            findings: Findings::new(),
            number: None,
        })
    }

    /// What the record does, once every rule has been asked.
    pub(crate) fn finish(self) -> Judgement {
        let Self { number, findings, citations, changed, known, .. } = self;
        Judgement { number, findings, citations, subjects: changed.into_iter().collect(), states: known }
    }

    pub(crate) const fn record(&self) -> &'a Heading {
        self.record
    }

    pub(crate) const fn id(&self) -> Digest {
        self.id
    }

    pub(crate) const fn record_type(&self) -> RecordType {
        self.record_type
    }

    /// Ledger time: the only clock.
    pub(crate) const fn time(&self) -> Moment {
        self.context.time
    }

    pub(crate) const fn context(&self) -> &'a Context {
        self.context
    }

    /// Whether this edition of the rules judges the record, or a later one.
    pub(crate) fn since(&self, edition: Edition) -> bool {
        edition <= self.context.edition
    }

    /// The body as the struct of its type.
    pub(crate) fn body<T: DeserializeOwned>(&self) -> Result<T, Stop> {
        Ok(self.record_type.read(self.body.tree())?)
    }

    /// The same for a type that comes in thousands, which is worth a second reader in the program.
    pub(crate) fn common_body<T: DeserializeOwned>(&self) -> Result<T, Stop> {
        self.body.read_text().map_or_else(|| self.body(), Ok)
    }

    /// A field of the body, if it is text.
    pub(crate) fn field(&self, name: &str) -> Option<&'a str> {
        self.body.field(name)
    }

    pub(crate) fn signatories(&self) -> &[Signatory] {
        &self.signatories
    }

    /// The signer in this capacity; the acting chair serves as the chair.
    pub(crate) fn signed_as(&self, capacity: Capacity) -> Option<&Signatory> {
        self.signatories.iter().find(|signatory| signatory.capacity.serves_as(capacity))
    }

    /// The first signer: who acts, where a second one only confirms.
    pub(crate) fn actor(&self) -> Result<Signatory, Stop> {
        let needed = Capacity::Participant;
        let missing = || RecordRefusal::SignerMissing { record_type: self.record_type, needed }.into();
        self.signatories.first().cloned().ok_or_else(missing)
    }

    /// The second signature under a record that puts `key` in force proves that its holder has it.
    pub(crate) fn check_new_key(&self, who: &Name, key: &MemberKey) -> Result<(), Stop> {
        if self.is_proven(Capacity::NewKey, who, key) {
            return Ok(());
        }
        Err(misstated("key", "is not the key that signs as new-key"))
    }

    /// Whether `who` signs with `key` in this capacity.
    pub(crate) fn is_proven(&self, capacity: Capacity, who: &Name, key: &MemberKey) -> bool {
        self.signed_as(capacity).is_some_and(|signatory| signatory.who == *who && signatory.key == key.to_string())
    }

    pub(crate) fn group_name(&self) -> Result<&'a Name, Stop> {
        self.record.group.as_ref().ok_or_else(|| RecordRefusal::NamesNoGroup(self.record_type).into())
    }

    pub(crate) fn set_group(&mut self, group: Group) {
        self.group = Some(group);
    }

    pub(crate) fn group(&self) -> Result<&Group, Stop> {
        self.group.as_ref().ok_or_else(|| RecordRefusal::NamesNoGroup(self.record_type).into())
    }

    /// The date of `moment` in the group's zone.
    pub(crate) fn date(&self, moment: Moment) -> Result<Date, Stop> {
        self.group()?.zone.date(moment).ok_or_else(|| GroupRefusal::Zone.into())
    }

    pub(crate) fn parameters(&mut self) -> Result<&Parameters, Stop> {
        Ok(&self.insist::<Ruleset>(&self.subject("ruleset")?)?.parameters)
    }

    /// The annex of the group's rule set; an empty one where there is none.
    pub(crate) fn annex(&mut self) -> Result<Annex, Stop> {
        Ok(self.load(&self.subject(Annex::PATH)?)?.unwrap_or_default())
    }

    /// A subject of the record's group.
    pub(crate) fn subject(&self, path: &str) -> Result<Subject, Stop> {
        self.subject_of(&[path])
    }

    /// The same, of a path in pieces.
    pub(crate) fn subject_of(&self, path: &[&str]) -> Result<Subject, Stop> {
        let texts = [self.group_name()?.as_str(), "/"].into_iter().chain(path.iter().copied());
        Subject::concat(texts.clone()).ok_or_else(|| self.no_subject(texts.collect()))
    }

    pub(crate) fn organization_subject(&self, who: &Name) -> Result<Subject, Stop> {
        let texts = ["organization/", who.as_str()];
        let subject = Subject::concat(texts).filter(|_| Pid::parse(who.as_str()).is_none());
        subject.ok_or_else(|| self.no_subject(texts.concat()))
    }

    pub(crate) fn participant_subject(&self, pid: &Pid) -> Result<Subject, Stop> {
        self.subject_of(&["participant/", pid.as_name().as_str()])
    }

    pub(crate) fn meeting_subject(&self, meeting: &Label) -> Result<Subject, Stop> {
        self.subject_of(&["meeting/", meeting.as_str()])
    }

    pub(crate) fn contribution_subject(&self, number: &Number) -> Result<Subject, Stop> {
        self.subject_of(&["contribution/", number.as_str()])
    }

    pub(crate) fn reservation_subject(&self, number: &Number) -> Result<Subject, Stop> {
        self.subject(&format!("reservation/{number}"))
    }

    pub(crate) fn working_group_subject(&self, label: &Label) -> Result<Subject, Stop> {
        self.subject(&format!("working-group/{label}"))
    }

    pub(crate) fn decision_subject(&self, number: &Number) -> Result<Subject, Stop> {
        self.subject(&format!("decision/{number}"))
    }

    pub(crate) fn report_subject(&self, meeting: &Label) -> Result<Subject, Stop> {
        self.subject(&format!("meeting/{meeting}/report"))
    }

    /// A document of another series than the contributions'.
    pub(crate) fn document_subject(&self, number: &Number) -> Result<Subject, Stop> {
        self.subject(&format!("document/{number}"))
    }

    pub(crate) fn deliverable_subject(&self, number: &Label) -> Result<Subject, Stop> {
        self.subject(&format!("deliverable/{number}"))
    }

    pub(crate) fn liaison_subject(&self, number: &Number) -> Result<Subject, Stop> {
        self.subject(&format!("liaison/{number}"))
    }

    fn no_subject(&self, text: String) -> Stop {
        RecordRefusal::Form { record_type: self.record_type, problem: format!("{text} can be no subject") }.into()
    }

    /// The state of `subject`, with what this record has changed so far.
    ///
    /// What was voided is refused, or is as if it had never been where it may be recorded again.
    pub(crate) fn load<T: Noun>(&mut self, subject: &Subject) -> Result<Option<T>, Stop> {
        Ok(self.look_at(subject)?.cloned())
    }

    /// The same without a copy.
    pub(crate) fn look_at<T: Noun>(&mut self, subject: &Subject) -> Result<Option<&T>, Stop> {
        match self.know(subject)? {
            Some(SubjectState::Voided(voided)) if voided.may_recur() => Ok(None),
            Some(SubjectState::Voided(_)) => Err(RecordRefusal::Voided(subject.clone()).into()),
            state => Ok(state.and_then(T::of)),
        }
    }

    /// Whether `subject` is recorded, of whatever kind it is, and void or not.
    pub(crate) fn is_recorded(&mut self, subject: &Subject) -> Result<bool, Stop> {
        Ok(self.know(subject)?.is_some())
    }

    /// Lets the record join the chain of `subject`, which must be recorded and whose state it leaves.
    pub(crate) fn join(&mut self, subject: Subject) -> Result<(), Stop> {
        if !self.is_recorded(&subject)? {
            return Err(RecordRefusal::Unknown(subject).into());
        }
        self.changed.insert(subject);
        Ok(())
    }

    /// The state of `subject`, of whatever kind.
    pub(crate) fn state(&mut self, subject: &Subject) -> Result<Option<SubjectState>, Stop> {
        Ok(self.know(subject)?.cloned())
    }

    fn know(&mut self, subject: &Subject) -> Result<Option<&SubjectState>, Stop> {
        let known = match self.known.entry(SubjectKey::of(subject)) {
            Entry::Occupied(known) => known.into_mut(),
            Entry::Vacant(unknown) => unknown.insert(self.source.state(subject)?),
        };
        Ok(known.as_deref())
    }

    /// The state of `subject`, which must be recorded.
    pub(crate) fn require<T: Noun>(&mut self, subject: &Subject) -> Result<T, Stop> {
        self.insist(subject).cloned()
    }

    /// The same without a copy.
    pub(crate) fn insist<T: Noun>(&mut self, subject: &Subject) -> Result<&T, Stop> {
        self.look_at(subject)?.ok_or_else(|| RecordRefusal::Unknown(subject.clone()).into())
    }

    /// The state of `subject`, which the record is about as well and leaves as it is.
    pub(crate) fn about<T: Noun>(&mut self, subject: Subject) -> Result<T, Stop> {
        let state = self.require(&subject)?;
        self.join(subject)?;
        Ok(state)
    }

    /// The register at `subject`, which has a chain of its own lest the meeting's grow with everybody in it.
    ///
    /// The record that begins it joins the chain of `meeting`, so that who follows that one knows of the other.
    pub(crate) fn begin<T: Noun + Default>(&mut self, subject: &Subject, meeting: &Label) -> Result<T, Stop> {
        if let Some(register) = self.load(subject)? {
            return Ok(register);
        }
        self.join(self.meeting_subject(meeting)?)?;
        Ok(T::default())
    }

    /// Lets the record that begins `subject`, if this one does, join the group's chain.
    ///
    /// Rules that find nothing there take it for none; whoever holds the group's chain sees whether it was left out.
    pub(crate) fn begin_in_group(&mut self, subject: &Subject) -> Result<(), Stop> {
        if self.is_recorded(subject)? {
            return Ok(());
        }
        self.join(self.subject("group")?)
    }

    /// The participant `pid`, who must be enrolled and not merged into another enrolment.
    pub(crate) fn participant(&mut self, pid: &Pid) -> Result<Participant, Stop> {
        let participant = self.require::<Participant>(&self.participant_subject(pid)?)?;
        participant.check_current(pid)?;
        Ok(participant)
    }

    /// The contribution `number`, which must not be withdrawn.
    pub(crate) fn contribution(&mut self, number: &Number) -> Result<Contribution, Stop> {
        let contribution = self.require::<Contribution>(&self.contribution_subject(number)?)?;
        if contribution.standing == Standing::Withdrawn {
            return Err(contribution.step(number).into());
        }
        let placed = self.placed(contribution.clone())?;
        if (&placed.meeting, placed.standing) != (&contribution.meeting, contribution.standing) {
            let result = if placed.standing == Standing::Late { Finding::Broken } else { Finding::Met };
            let facts = [("received", placed.received.to_string().into()), ("stood", contribution.words().into())];
            self.find(&rules::R51, result, facts);
        }
        if placed.meeting != contribution.meeting {
            self.add_fact("carried_to", placed.meeting.to_string().into());
            self.join(self.meeting_subject(&placed.meeting.0)?)?;
        }
        Ok(placed)
    }

    /// A contribution as it stands after what became of its meeting.
    pub(crate) fn placed(&mut self, contribution: Contribution) -> Result<Contribution, Stop> {
        if !self.since(Edition::Two) {
            return Ok(contribution);
        }
        contribution.placed(self.time(), &mut |path| self.state(&self.subject(path)?))
    }

    /// The contribution `number`, of which no meeting must have disposed.
    pub(crate) fn open_contribution(&mut self, number: &Number) -> Result<Contribution, Stop> {
        let contribution = self.contribution(number)?;
        if contribution.disposal.is_some() {
            return Err(contribution.step(number).into());
        }
        Ok(contribution)
    }

    /// Changes the state of `subject`, whose chain the record joins.
    pub(crate) fn put<T: Noun>(&mut self, subject: Subject, state: T) {
        self.put_state(subject, state.wrap());
    }

    /// The same for a state of any kind.
    pub(crate) fn put_state(&mut self, subject: Subject, state: SubjectState) {
        self.known.insert(SubjectKey::of(&subject), Some(Arc::new(state)));
        self.changed.insert(subject);
    }

    /// The record `id`, which stands in the chain of `subject`.
    pub(crate) fn taken(&mut self, id: &Digest, subject: &Subject) -> Result<Taken, Stop> {
        let ReadEntry { file, outcome, .. } = Arc::unwrap_or_clone(self.entry(id, subject)?);
        Ok(Taken { record_type: (self.types)(&file.record().record_type), file, outcome })
    }

    /// The same without a copy.
    pub(crate) fn entry(&mut self, id: &Digest, subject: &Subject) -> Result<Arc<ReadEntry>, Stop> {
        // A dossier of this record holds that chain, and so the entry.
        self.know(subject)?;
        let entry = self.source.entry(id)?.filter(|entry| entry.outcome.subjects.contains(subject));
        entry.ok_or_else(|| RecordRefusal::NotInChain { record: *id, subject: subject.clone() }.into())
    }

    /// How many records stand in the chain of `subject`, without this one.
    pub(crate) fn chain_length(&mut self, subject: &Subject) -> Result<u64, Stop> {
        self.know(subject)?;
        self.source.chain_length(subject)
    }

    pub(crate) fn give_number(&mut self, number: &str) {
        self.number = Some(number.to_owned());
    }

    pub(crate) fn find<const N: usize>(&mut self, rule: &'static Rule, result: Finding, facts: [Named; N]) {
        self.findings.push(rule, result);
        facts.into_iter().for_each(|fact| self.findings.add(fact));
    }

    /// Adds a fact to the last finding.
    pub(crate) fn add_fact(&mut self, name: &'static str, fact: Fact) {
        self.findings.add((name, fact));
    }
}

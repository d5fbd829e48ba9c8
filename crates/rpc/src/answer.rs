//! What the methods answer with, each type under one path for the programs that call them.
//!
//! These types are the contract: the OpenRPC document, the typed client and
//! `--json` on the command line all come from them. Fields are added and never
//! change.

pub use crate::methods::{
    deliverable::{
        CallLine, ChallengeLine, Deliverable, InterestLine, ObjectionLine, Obstacle, PositionLine,
        proposal::Proposal,
        provenance::{Provenance, ProvenanceAct, ProvenanceLink, Stage},
    },
    events::{
        Events, LedgerEvent,
        subscription::{EventsNotification, Subscription},
    },
    group::{
        Group, Guidelines, Lifetime, Terms,
        calendar::DueDate,
        disclosure::{Disclosure, PatentLine, PatentObjectLine},
        liaison::Liaison,
        organization::Organization,
        participant::{ErasedLine, ErasureLine, KeyLine, Participant},
        plans::{PlannedLine, Plans, RelationLine, TaskLine},
        report::{ParentReports, ProgressLine},
        role::{Holder, Role},
        rule::{Rule, WaiverLine},
        terms::TermsOfReference,
        working_group::WorkingGroup,
    },
    ledger::{
        Block, BlockLine, Checkpoint, ClockWord, Genesis, LedgerHead, Tree,
        completeness::{Completeness, ProofVerdict, VerdictWord},
        preview::Preview,
        proof::{Change, Consistency, Dossier, Receipt},
        record::{FindingWord, Record, RecordLine, RuleFinding, SignerLine},
        record_type::RecordTypeForm,
        sequel::{CorrectionLine, Sequel},
        submission::{RefusalLine, Submission, SubmissionState},
    },
    meeting::{
        AgendaLine, CancellationLine, DeadlineLine, Meeting, Registrant,
        action::Action,
        contribution::{AllocationLine, Contribution, DisposalLine, PartLine},
        decision::Decision,
        document::Document,
        event::Event,
        report::MeetingReport,
    },
    node::{
        ConfigSummary, DocumentCounts, Health, HealthCheck, NodeStatus, Peer, PhaseWord, Version,
        contradiction::{Contradiction, Statement},
        validator::{SeatLine, Validator, ValidatorSet, Validators},
    },
    noun::Named,
    page::Page,
};

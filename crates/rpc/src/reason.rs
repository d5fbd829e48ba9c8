//! What can be wrong with a call, as programs tell it.

/// A stable word for what is wrong, with its code, its rule and what to do.
///
/// A word never changes its meaning. Those of the group's rules are
/// `plenary_procedure`'s own.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub struct Reason {
    code: i32,
    word: &'static str,
    rule: &'static str,
    remedy: &'static str,
}

const HERE: &str = "what this node holds";
const HOLDS: &str = "what the ledger holds";
const LIMITS: &str = "limits of this node's interface";
const PARAMS: &str = "the method's parameters in /openrpc.json";
const SIGNATURES: &str = "record signatures: SSHSIG, Ed25519, strict verification";

/// Writes the table of reasons as constants, and as a list that leaves none out.
macro_rules! reasons {
    ($($(#[$doc:meta])* $name:ident = $code:literal, $word:literal, $rule:expr, $remedy:literal;)+) => {
        impl Reason {
            $($(#[$doc])* pub const $name: Self = Self { code: $code, word: $word, rule: $rule, remedy: $remedy };)+

            /// Every reason, by code.
            pub const ALL: &'static [Self] = &[$(Self::$name),+];
        }
    };
}

reasons! {
    /// The body is not JSON.
    PARSE = -32700, "parse", "JSON-RPC 2.0, 5.1", "send one JSON object, or an array of them";
    /// The JSON is not a JSON-RPC call.
    INVALID_REQUEST = -32600, "invalid_request", "JSON-RPC 2.0, 4",
        "send jsonrpc \"2.0\", method, params and an id that is a string or an integer";
    /// A batch without calls.
    EMPTY_BATCH = -32600, "empty_batch", "JSON-RPC 2.0, 6", "put at least one call into the array";
    /// The body is compressed.
    ENCODED_BODY = -32600, "encoded_body", LIMITS, "send the body as it is, without Content-Encoding";
    /// The name in `Host` is not this node's.
    UNKNOWN_HOST = -32600, "unknown_host", "a node answers to its own names only",
        "use one of the names it answers to; its operator adds one with web.public_url";
    /// The call comes from another site's page.
    FOREIGN_ORIGIN = -32600, "foreign_origin", "a node does not serve other sites' pages",
        "call from a program or from this node's own pages, which web.public_url names";
    /// There is no such method.
    UNKNOWN_METHOD = -32601, "unknown_method", "JSON-RPC 2.0, 5.1", "call rpc.discover for the methods that there are";
    /// The method has no such parameter.
    UNKNOWN_PARAM = -32602, "unknown_param", PARAMS, "leave it out, or correct its name";
    /// A parameter that is needed is not there.
    MISSING_PARAM = -32602, "missing_param", PARAMS, "give the parameter";
    /// A parameter is not of its form.
    BAD_PARAM = -32602, "bad_param", PARAMS, "give the parameter in the form described";
    /// More positions than the method has parameters.
    TOO_MANY_PARAMS = -32602, "too_many_params", PARAMS, "give fewer positions, or use names";
    /// The cursor is not one that this method gave out.
    BAD_CURSOR = -32602, "bad_cursor", PARAMS, "repeat the call that gave the cursor, or begin without one";
    /// The text is not a record file.
    MALFORMED_RECORD = -32602, "malformed_record", "record file, version 1",
        "send the file as it was signed: one canonical line and its signatures";
    /// The call needs a websocket.
    NEEDS_WEBSOCKET = -32600, "needs_websocket", "a subscription lives as long as its websocket",
        "call it over /rpc/ws; GET /events and events_list tell the same events";
    /// The node failed.
    INTERNAL = -32603, "internal", "none: this is a defect", "ask another node, and tell this one's operator";
    /// The ledger has no such block.
    NO_SUCH_BLOCK = -32001, "no_such_block", HOLDS, "ledger_getHead tells the last height";
    /// The ledger has no such record or entry.
    NO_SUCH_RECORD = -32001, "no_such_record", HOLDS,
        "ledger_getSubmission tells whether it waits; ledger_listRecords lists";
    /// No record is about such a subject.
    NO_SUCH_SUBJECT = -32001, "no_such_subject", HOLDS, "an outcome's subjects tell those that there are";
    /// There is no such group.
    NO_SUCH_GROUP = -32001, "no_such_group", HOLDS, "group_list tells those that there are";
    /// There is no such organisation.
    NO_SUCH_ORGANIZATION = -32001, "no_such_organization", HOLDS, "organization_list tells those that there are";
    /// There is no such rule.
    NO_SUCH_RULE = -32001, "no_such_rule", "the rules of this node's version", "rule_list tells those that there are";
    /// There is no such type of record.
    NO_SUCH_RECORD_TYPE = -32001, "no_such_record_type", "the types of this node's version",
        "recordtype_list tells those that there are";
    /// There is no such meeting.
    NO_SUCH_MEETING = -32001, "no_such_meeting", HOLDS, "meeting_list tells those that there are";
    /// There is no such participant.
    NO_SUCH_PARTICIPANT = -32001, "no_such_participant", HOLDS, "participant_list tells those that there are";
    /// There is no such contribution.
    NO_SUCH_CONTRIBUTION = -32001, "no_such_contribution", HOLDS, "contribution_list tells those that there are";
    /// There is no such deliverable.
    NO_SUCH_DELIVERABLE = -32001, "no_such_deliverable", HOLDS, "deliverable_list tells those that there are";
    /// There is no such liaison statement.
    NO_SUCH_LIAISON = -32001, "no_such_liaison", HOLDS, "liaison_list tells those that there are";
    /// There is no such disclosure of patents.
    NO_SUCH_DISCLOSURE = -32001, "no_such_disclosure", HOLDS, "disclosure_list tells those that there are";
    /// There is no such decision.
    NO_SUCH_DECISION = -32001, "no_such_decision", HOLDS, "decision_list tells those that there are";
    /// There is no such action.
    NO_SUCH_ACTION = -32001, "no_such_action", HOLDS, "action_list tells those that there are";
    /// There is no such report of a meeting.
    NO_SUCH_REPORT = -32001, "no_such_report", HOLDS, "report_list tells those that there are";
    /// There is no such document of a series.
    NO_SUCH_DOCUMENT = -32001, "no_such_document", HOLDS, "document_list tells those that there are";
    /// There is no such proposal of a work item.
    NO_SUCH_PROPOSAL = -32001, "no_such_proposal", HOLDS, "proposal_list tells those that there are";
    /// There is no such event.
    NO_SUCH_EVENT = -32001, "no_such_event", HOLDS, "event_list tells those that there are";
    /// There is no such working group.
    NO_SUCH_WORKING_GROUP = -32001, "no_such_working_group", HOLDS, "workinggroup_list tells those that there are";
    /// No dossier of an approval is kept here.
    NO_APPROVAL = -32001, "no_approval", HERE,
        "ask for the dossier at the end of the ledger, or another node for the one at the approval";
    /// There is no such validator.
    NO_SUCH_VALIDATOR = -32001, "no_such_validator", HOLDS, "validator_list tells those that are in force";
    /// There is no such subscription.
    NO_SUCH_SUBSCRIPTION = -32001, "no_such_subscription", HERE, "events_subscribe tells a subscription's number";
    /// No record names such a document.
    NO_SUCH_FILE = -32001, "no_such_file", "documents: what no record names is kept for members alone",
        "send the record that names it first, or sign the request: ?as=GROUP/PID";
    /// The node catches up.
    NODE_SYNCING = -32002, "node_syncing", HERE, "wait until node_getHealth says ready, or ask another node";
    /// The node does not keep that part of history.
    HISTORY_NOT_HERE = -32002, "history_not_here", HERE, "ask another node";
    /// A quorum has not cosigned it yet.
    NOT_COSIGNED = -32002, "not_cosigned", HERE, "ask again in some seconds";
    /// The node has stopped.
    NODE_STOPPED = -32002, "node_stopped", HERE, "ask another node; node_getHealth says why this one stopped";
    /// The document is not here.
    DOCUMENT_MISSING = -32002, "document_missing", HERE,
        "ask another node, or send the file: plenary document put FILE";
    /// Too many calls.
    RATE_LIMITED = -32005, "rate_limited", LIMITS, "wait retry_after_ms, and call less often";
    /// Too many calls in one batch.
    BATCH_TOO_LARGE = -32005, "batch_too_large", LIMITS, "send at most 100 calls in a batch";
    /// Too many subscriptions.
    TOO_MANY_SUBSCRIPTIONS = -32005, "too_many_subscriptions", LIMITS,
        "end one with events_unsubscribe, or ask another node; one subscription can be for everything";
    /// Too many items asked for.
    PAGE_TOO_LARGE = -32005, "page_too_large", LIMITS, "ask for at most 500 items and follow next_cursor";
    /// A dossier is too large to be handed out.
    DOSSIER_TOO_LARGE = -32005, "dossier_too_large", LIMITS,
        "run a node of your own, which checks every record, or check the whole log with plenary verify ledger";
    /// The body is too large.
    BODY_TOO_LARGE = -32005, "body_too_large", LIMITS, "send at most 1 MiB; put long text into documents";
    /// Arrays and objects are nested too deeply.
    TOO_DEEP = -32005, "too_deep", LIMITS, "nest arrays and objects at most 32 deep";
    /// The request took too long.
    TIMED_OUT = -32005, "timed_out", LIMITS, "ask for less; ledger_getSubmission tells what became of a record";
    /// As many records wait as there is room for.
    QUEUE_FULL = -32005, "queue_full", LIMITS, "send the record again in some seconds";
    /// A signer has as many records waiting for other signatures as nodes keep.
    TOO_MANY_PENDING = -32005, "too_many_pending", LIMITS, "have one of them signed or deleted, or pass the file on yourself";
    /// There is no room for documents.
    NO_ROOM = -32005, "no_room", LIMITS, "send it to another node, and tell this one's operator";
    /// The upload does not go on where it stopped.
    UPLOAD_GAP = -32602, "upload_gap", "documents: uploads go on", "go on from Upload-Offset, or begin anew";
    /// A signature is wrong.
    BAD_SIGNATURE = 1001, "bad_signature", SIGNATURES,
        "sign line 1 with its line feed again: ssh-keygen -Y sign -n plenary-record";
    /// A signature was made for something else.
    WRONG_NAMESPACE = 1001, "wrong_namespace", SIGNATURES,
        "sign in the namespace plenary-record: ssh-keygen -Y sign -n plenary-record";
    /// The request is not signed as it must be.
    NOT_SIGNED = 1001, "not_signed", "documents: requests of members, SSHSIG in the namespace plenary-read",
        "sign the text that the same request is answered with: plenary document get does it";
    /// The document is not for this reader.
    NOT_A_READER = 1002, "not_a_reader", "documents: who may read follows from the record that names it",
        "ask the secretariat, or who submitted it";
    /// The document is for other nodes.
    NOT_A_KEEPER = 1002, "not_a_keeper", "documents: lists with names stay with the secretariat and the parent group",
        "send it to a node of either: plenary document put FILE --node URL";
    /// The document was erased.
    DOCUMENT_ERASED = 1005, "document_erased", "R61: a text that must go gives way to another",
        "ask for the text that stands in its place";
    /// The bytes are not those of the document.
    HASH_MISMATCH = 1005, "hash_mismatch", "documents are named by their SHA-256",
        "send the very file that was recorded, from its first byte on";
    /// The document is too large.
    DOCUMENT_TOO_LARGE = 1005, "document_too_large", LIMITS,
        "split the document; the operator's limit is documents.largest_mib in node.toml";
    /// Too few validators are reachable.
    NO_QUORUM = 1006, "no_quorum", "quorum of floor(2n/3)+1 validators",
        "nothing is lost: send it again when the validators in missing are back";
}

impl Reason {
    /// The JSON-RPC code.
    pub const fn code(self) -> i32 {
        self.code
    }

    /// The word.
    pub const fn as_str(self) -> &'static str {
        self.word
    }

    /// The rule that is broken.
    pub const fn rule(self) -> &'static str {
        self.rule
    }

    /// What to do.
    pub const fn remedy(self) -> &'static str {
        self.remedy
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    #[test]
    fn every_reason_has_its_own_word_a_rule_and_a_remedy() {
        let words: BTreeSet<&str> = Reason::ALL.iter().map(|reason| reason.as_str()).collect();
        assert_eq!(words.len(), Reason::ALL.len());
        for reason in Reason::ALL {
            assert!(!reason.rule().is_empty() && !reason.remedy().is_empty(), "{}", reason.as_str());
            assert!(reason.as_str().bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_'));
        }
    }
}

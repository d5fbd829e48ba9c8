//! The genesis line, whose leaf hash is the ledger's identity.
//!
//! It is leaf 0 of the log, but for a ledger that continues others whose
//! validators are gone: that one has their log, and its line stands in the
//! record with which it begins.

use serde_json::Value;

use crate::{
    block::Height,
    checkpoint::Checkpoint,
    entry::{EntryError, LedgerLine},
    hash::Digest,
    json::{self, JsonError, Object},
    keys::ValidatorKey,
    merkle,
    policy::VALIDATORS_MAX,
    record::Name,
    signature::MemberKey,
    time::Moment,
};

/// Where ledger time comes from.
#[derive(Clone, Copy, Debug, Eq, PartialEq)]
pub enum Clock {
    /// The proposer's clock, which the others compare with their own.
    Wall,
    /// The records' own claims, so that history can be played. Shown on every
    /// page and verdict, since such times prove nothing.
    Replay,
}

impl Clock {
    /// The word in the genesis line.
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Wall => "wall",
            Self::Replay => "replay",
        }
    }
}

/// A validator of the first epoch.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct GenesisValidator {
    /// Its name, unique in the ledger.
    pub name: Name,
    /// The organisation that runs it.
    pub organization: Name,
    /// The key with which it makes blocks final.
    pub key: ValidatorKey,
    /// The Ed25519 key by which other nodes know its connections.
    pub peer: [u8; 32],
}

/// An authority that may sign before anything is recorded: the parent group or the secretariat.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Authority {
    /// The organisation.
    pub who: Name,
    /// The role in which it signs.
    pub role: Name,
    /// Its key.
    pub key: MemberKey,
}

/// A ledger whose validators are gone, up to where another continues it.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Predecessor {
    /// Its identity.
    pub ledger: Digest,
    /// Its last block.
    pub height: Height,
    /// How many entries the log has up to that block.
    pub size: u64,
    /// The last head that its validators have signed, as far as is known.
    pub checkpoint: Checkpoint,
}

/// What a ledger goes on with that continues others.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Continuation {
    /// The genesis line with which the log begins.
    pub founding: Genesis,
    /// The ledgers before this one, the first one first.
    pub ledgers: Vec<Predecessor>,
}

/// What a ledger is founded on.
#[derive(Clone, Debug, Eq, PartialEq)]
pub struct Genesis {
    /// The signers that need no record.
    pub authorities: Vec<Authority>,
    /// Where ledger time comes from.
    pub clock: Clock,
    /// How long after a deadline a submission signed in time is still on time, in seconds.
    pub grace_s: u64,
    /// How often an idle ledger closes an empty block, in seconds.
    pub heartbeat_s: u64,
    /// What people should know of this ledger, such as that it is a demonstration.
    pub notice: Option<String>,
    /// The origin of the ledger's checkpoints.
    pub origin: String,
    /// The text of the first epoch's policy (C2SP `tlog-policy`).
    pub policy: String,
    /// When the ledger begins.
    pub time: Moment,
    /// The validators of the first epoch.
    pub validators: Vec<GenesisValidator>,
}

impl Genesis {
    /// The ledger's identity: the leaf hash of the genesis line.
    pub fn ledger(line: &[u8]) -> Digest {
        merkle::leaf_hash(line)
    }

    /// Writes the genesis line, with its line feed.
    pub fn to_line(&self) -> Result<Vec<u8>, JsonError> {
        json::write_line(&self.to_object())
    }

    fn to_object(&self) -> Object {
        let authorities = self.authorities.iter().map(|authority| {
            object([
                ("as", authority.role.as_str().into()),
                ("key", authority.key.to_string().into()),
                ("who", authority.who.as_str().into()),
            ])
        });
        let validators = self.validators.iter().map(|validator| {
            object([
                ("key", validator.key.to_hex().into()),
                ("name", validator.name.as_str().into()),
                ("organization", validator.organization.as_str().into()),
                ("peer", hex::encode(validator.peer).into()),
            ])
        });
        let mut line = Object::from_iter([
            ("authorities".to_owned(), authorities.collect()),
            ("clock".to_owned(), self.clock.as_str().into()),
            ("grace_s".to_owned(), self.grace_s.into()),
            ("heartbeat_s".to_owned(), self.heartbeat_s.into()),
            ("kind".to_owned(), "genesis".into()),
            ("origin".to_owned(), self.origin.as_str().into()),
            ("policy".to_owned(), self.policy.as_str().into()),
            ("time".to_owned(), self.time.to_string().into()),
            ("v".to_owned(), 1.into()),
            ("validators".to_owned(), validators.collect()),
        ]);
        if let Some(notice) = &self.notice {
            line.insert("notice".to_owned(), notice.as_str().into());
        }
        line
    }

    /// Reads a genesis line; `Continuation::of_line` says whether it continues other ledgers.
    ///
    /// The policy's text is kept as it stands; `Policy::parse` reads it.
    pub fn from_line(line: &[u8]) -> Result<Self, EntryError> {
        read_line(line).map(|(genesis, _)| genesis)
    }

    fn read(mut fields: LedgerLine) -> Result<Self, EntryError> {
        let notice = match fields.0.remove("notice") {
            Some(Value::String(notice)) => Some(notice),
            Some(_) => return Err(EntryError::Field("notice".into())),
            None => None,
        };
        let genesis = Self {
            authorities: fields.list("authorities", |it| authority(&it))?,
            clock: match fields.text("clock")?.as_str() {
                "wall" => Clock::Wall,
                "replay" => Clock::Replay,
                _ => return Err(EntryError::Field("clock".into())),
            },
            grace_s: fields.integer("grace_s")?,
            heartbeat_s: fields.integer("heartbeat_s")?,
            notice,
            origin: fields.text("origin")?,
            policy: fields.text("policy")?,
            time: fields.moment("time")?,
            validators: fields.list("validators", |it| validator(&it))?,
        };
        fields.end()?;
        genesis.check_validators()?;
        Ok(genesis)
    }

    fn check_validators(&self) -> Result<(), EntryError> {
        let wrong = || EntryError::Field("validators".into());
        if !(1..=VALIDATORS_MAX).contains(&self.validators.len()) || self.heartbeat_s == 0 {
            return Err(wrong());
        }
        for (at, validator) in self.validators.iter().enumerate() {
            let shared = |other: &GenesisValidator| {
                other.name == validator.name || other.key == validator.key || other.peer == validator.peer
            };
            if self.validators.iter().take(at).any(shared) {
                return Err(wrong());
            }
        }
        Ok(())
    }
}

/// Reads a genesis line of either version.
fn read_line(line: &[u8]) -> Result<(Genesis, Option<Continuation>), EntryError> {
    let (mut fields, version) = LedgerLine::read_up_to(2, line, "genesis")?;
    if version == 1 {
        return Ok((Genesis::read(fields)?, None));
    }
    let continues = fields.take("continues")?;
    let continuation = Continuation::read(&continues).ok_or_else(|| EntryError::Field("continues".into()))?;
    let genesis = Genesis::read(fields)?;
    continuation.check(&genesis)?;
    Ok((genesis, Some(continuation)))
}

impl Continuation {
    /// What the ledger of a genesis line continues; nothing for most.
    pub fn of_line(line: &[u8]) -> Result<Option<Self>, EntryError> {
        read_line(line).map(|(_, continuation)| continuation)
    }

    /// Writes the genesis line of a ledger that goes on with this, with its line feed.
    pub fn to_line(&self, genesis: &Genesis) -> Result<Vec<u8>, JsonError> {
        let ledgers = self.ledgers.iter().map(|before| {
            object([
                ("checkpoint", before.checkpoint.to_string().into()),
                ("height", before.height.as_u64().into()),
                ("ledger", before.ledger.to_string().into()),
                ("size", before.size.into()),
            ])
        });
        let founding = String::from_utf8_lossy_owned(self.founding.to_line()?);
        let continues = object([("founding", founding.into()), ("ledgers", ledgers.collect())]);
        let mut line = genesis.to_object();
        line.extend([("continues".to_owned(), continues), ("v".to_owned(), 2.into())]);
        json::write_line(&line)
    }

    /// The ledger that decided the block at `height`; none if the one that goes on with this did.
    pub fn ledger_at(&self, height: Height) -> Option<&Predecessor> {
        self.ledgers.iter().find(|ledger| height <= ledger.height)
    }

    /// Reads what `to_line` has written; the ledgers follow on each other, and the first one begins with `founding`.
    fn read(value: &Value) -> Option<Self> {
        let fields = value.as_object().filter(|fields| fields.len() == 2)?;
        let line = fields.get("founding")?.as_str()?.as_bytes();
        let founding = LedgerLine::read(line, "genesis").and_then(Genesis::read).ok()?;
        let ledgers = fields.get("ledgers")?.as_array()?.iter().map(predecessor).collect::<Option<Vec<_>>>()?;
        let first = ledgers.first()?;
        let begins = first.ledger == Genesis::ledger(line) && first.checkpoint.origin.as_str() == founding.origin;
        let follow = ledgers.iter().zip(ledgers.iter().skip(1)).all(|(one, next)| {
            one.height < next.height && one.size < next.size && one.checkpoint.origin != next.checkpoint.origin
        });
        let signed = ledgers.iter().all(|before| before.checkpoint.head.size <= before.size);
        (begins && follow && signed).then_some(Self { founding, ledgers })
    }

    /// What people rely on goes on as it was; and the log has a new name, since no witness signs a shorter
    /// log under the old one.
    fn check(&self, genesis: &Genesis) -> Result<(), EntryError> {
        let Self { founding, ledgers } = self;
        let fits = [
            ("authorities", genesis.authorities.is_empty()),
            ("clock", genesis.clock == founding.clock),
            ("grace_s", genesis.grace_s == founding.grace_s),
            ("heartbeat_s", genesis.heartbeat_s == founding.heartbeat_s),
            ("origin", ledgers.iter().all(|ledger| ledger.checkpoint.origin.as_str() != genesis.origin)),
        ];
        match fits.into_iter().find(|(_, fits)| !fits) {
            Some((field, _)) => Err(EntryError::Field(field.into())),
            None => Ok(()),
        }
    }
}

fn predecessor(value: &Value) -> Option<Predecessor> {
    let fields = value.as_object().filter(|fields| fields.len() == 4)?;
    let text = |field: &str| fields.get(field).and_then(Value::as_str);
    Some(Predecessor {
        ledger: Digest::parse(text("ledger")?)?,
        height: Height::new(fields.get("height")?.as_u64()?)?,
        size: fields.get("size")?.as_u64()?,
        checkpoint: Checkpoint::parse(text("checkpoint")?).ok()?,
    })
}

fn object<const N: usize>(members: [(&str, Value); N]) -> Value {
    Value::Object(members.into_iter().map(|(key, value)| (key.to_owned(), value)).collect())
}

fn authority(value: &Value) -> Option<Authority> {
    let fields = value.as_object().filter(|fields| fields.len() == 3)?;
    let text = |field: &str| fields.get(field).and_then(Value::as_str);
    Some(Authority {
        who: Name::parse(text("who")?)?,
        role: Name::parse(text("as")?)?,
        // A ledger begins under rules that know no passkeys.
        key: MemberKey::parse(text("key")?).ok().filter(|key| key.passkey().is_none())?,
    })
}

fn validator(value: &Value) -> Option<GenesisValidator> {
    let fields = value.as_object().filter(|fields| fields.len() == 4)?;
    let text = |field: &str| fields.get(field).and_then(Value::as_str);
    // Both keys have the one spelling that digests have.
    let key = |field: &str| text(field).and_then(Digest::from_hex).map(|digest| *digest.as_bytes());
    Some(GenesisValidator {
        name: Name::parse(text("name")?)?,
        organization: Name::parse(text("organization")?)?,
        key: ValidatorKey::from_bytes(key("key")?)?,
        peer: key("peer")?,
    })
}

#[cfg(test)]
mod tests {
    use ed25519_dalek::SigningKey;

    use super::*;
    use crate::{block::TreeHead, checkpoint, note::KeyName};

    fn genesis(names: &[&str]) -> Genesis {
        let secret = |seed: &str| SigningKey::from_bytes(Digest::of(format!("seed/{seed}").as_bytes()).as_bytes());
        Genesis {
            authorities: vec![Authority {
                who: Name::parse("tsag").unwrap(),
                role: Name::parse("parent").unwrap(),
                key: MemberKey::of(&secret("tsag")),
            }],
            clock: Clock::Replay,
            grace_s: 600,
            heartbeat_s: 600,
            notice: Some("demonstration".into()),
            origin: "ledger.example/fg-dlt".into(),
            policy: "log a\n".into(),
            time: Moment::parse("2017-05-01T00:00:00Z").unwrap(),
            validators: names
                .iter()
                .map(|name| GenesisValidator {
                    name: Name::parse(name).unwrap(),
                    organization: Name::parse("tsb").unwrap(),
                    key: ValidatorKey::of(&secret(name)),
                    peer: secret(&format!("{name}/peer")).verifying_key().to_bytes(),
                })
                .collect(),
        }
    }

    #[test]
    fn a_genesis_line_is_read_as_it_was_written() {
        let line = genesis(&["a", "b", "c", "d"]).to_line().unwrap();
        assert_eq!(Genesis::from_line(&line), Ok(genesis(&["a", "b", "c", "d"])));
        let other = String::from_utf8(line).unwrap().replace("replay", "sundial");
        assert_eq!(Genesis::from_line(other.as_bytes()), Err(EntryError::Field("clock".into())));
    }

    #[test]
    fn validators_are_different_and_not_too_many() {
        let read = |names: &[&str]| Genesis::from_line(&genesis(names).to_line().unwrap()).is_ok();
        let many: Vec<String> = (0..22).map(|number| format!("v{number}")).collect();
        let many: Vec<&str> = many.iter().map(String::as_str).collect();
        assert!(read(&many[..21]));
        assert!(!read(&many));
        assert!(!read(&["a", "b", "a", "d"]));
        assert!(!read(&[]));
    }

    /// A ledger of which `founding` was the first, and others followed up to these heights.
    fn continued(founding: &Genesis, heights: &[u64]) -> (Genesis, Continuation) {
        let ledgers = (1..).zip(heights).map(|(number, height)| {
            let origin = if number == 1 { founding.origin.clone() } else { format!("{}/{number}", founding.origin) };
            let origin = KeyName::parse(&origin).unwrap();
            let head = TreeHead { size: *height, root: Digest::of(b"root") };
            let secret = SigningKey::from_bytes(&[1; 32]);
            let log = checkpoint::LogSignature::sign(&origin, &secret, &checkpoint::body(&origin, &head));
            let first = Genesis::ledger(&founding.to_line().unwrap());
            Predecessor {
                ledger: if number == 1 { first } else { Digest::of(&[number]) },
                height: Height::new(*height).unwrap(),
                size: height.saturating_mul(2),
                checkpoint: Checkpoint { origin, head, log, cosignatures: Vec::new() },
            }
        });
        let continuation = Continuation { founding: founding.clone(), ledgers: ledgers.collect() };
        let origin = format!("{}/new", founding.origin);
        (Genesis { authorities: Vec::new(), origin, ..genesis(&["e"]) }, continuation)
    }

    #[test]
    fn a_ledger_continues_others() {
        let founding = genesis(&["a", "b", "c", "d"]);
        let (ledger, continuation) = continued(&founding, &[7, 20]);
        let line = continuation.to_line(&ledger).unwrap();
        assert_eq!(Genesis::from_line(&line).as_ref(), Ok(&ledger));
        assert_eq!(Continuation::of_line(&line).unwrap().as_ref(), Some(&continuation));
        assert_eq!(Continuation::of_line(&founding.to_line().unwrap()), Ok(None));
        let took = |height| continuation.ledger_at(Height::new(height).unwrap()).map(|before| before.height.as_u64());
        assert_eq!([0, 7, 8, 20, 21].map(took), [Some(7), Some(7), Some(20), Some(20), None]);
    }

    /// Whatever one byte is changed to: what is read has no second spelling.
    #[test]
    fn a_continuing_line_has_one_spelling() {
        let (ledger, continuation) = continued(&genesis(&["a"]), &[7]);
        let line = continuation.to_line(&ledger).unwrap();
        for (at, byte) in line.iter().enumerate() {
            let mut other = line.clone();
            other[at] = if *byte == b'1' { b'2' } else { b'1' };
            if let Ok((genesis, Some(continuation))) = read_line(&other) {
                assert_eq!(continuation.to_line(&genesis), Ok(other));
            }
        }
    }

    #[test]
    fn what_continues_a_ledger_changes_no_terms() {
        let founding = genesis(&["a", "b"]);
        let check = |(ledger, continuation): (Genesis, Continuation), field: &str| {
            let read = Genesis::from_line(&continuation.to_line(&ledger).unwrap());
            assert_eq!(read, Err(EntryError::Field(field.into())));
        };
        let (good, before) = continued(&founding, &[7, 20]);
        let with = |changed: Genesis| (changed, before.clone());
        check(with(Genesis { authorities: founding.authorities.clone(), ..good.clone() }), "authorities");
        check(with(Genesis { clock: Clock::Wall, ..good.clone() }), "clock");
        check(with(Genesis { grace_s: 1, ..good.clone() }), "grace_s");
        check(with(Genesis { heartbeat_s: 1, ..good.clone() }), "heartbeat_s");
        // No witness signs a shorter log under a name that it knows.
        check(with(Genesis { origin: founding.origin.clone(), ..good.clone() }), "origin");
        check(continued(&founding, &[20, 7]), "continues");
        check(continued(&founding, &[]), "continues");
        let mut other = before.clone();
        other.ledgers[0].ledger = Digest::ZERO;
        check((good.clone(), other), "continues");
        let mut other = before.clone();
        other.ledgers[1].checkpoint.head.size = other.ledgers[1].size.saturating_add(1);
        check((good.clone(), other), "continues");
        // Each version has its own fields.
        let line = String::from_utf8(before.to_line(&good).unwrap()).unwrap();
        let older = line.replace(",\"v\":2,", ",\"v\":1,");
        assert_eq!(Genesis::from_line(older.as_bytes()), Err(EntryError::Field("continues".into())));
    }
}

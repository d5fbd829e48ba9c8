// The genesis that the reader trusts, and the validators that it names.

import { unhex, utf8 } from './bytes.js';
import { Malformed, readCheckpoint } from './checkpoint.js';
import { digest, isDigest, leafHash } from './hash.js';
import { isSoundKey } from './ed25519.js';
import { readPolicy } from './policy.js';
import { isName, readGenesisLine } from './record.js';
import { isPublicKey } from './signature.js';
import { plain } from './unicode.js';
import { cannotTell } from './verdict.js';

const VALIDATORS_MAX = 21;
const NEWER = 'use the newest version of the verifier';

const isAuthority = (value, hasFields) => hasFields(value, { as: isName, key: isPublicKey, who: isName });

function isValidator(value, hasFields) {
  const isKey = (key) => typeof key === 'string' && unhex(key, 32) !== null;
  const isSound = (key) => isKey(key) && isSoundKey(unhex(key, 32));
  return hasFields(value, { key: isSound, name: isName, organization: isName, peer: isKey });
}

function differ(validators) {
  const isOneOf = (field) => new Set(validators.map((it) => it.get(field))).size === validators.length;
  return validators.length >= 1 && validators.length <= VALIDATORS_MAX && ['name', 'key', 'peer'].every(isOneOf);
}

/** The heads in the line of a ledger that continues others; null if one is none. */
function headOf(text) {
  try {
    return readCheckpoint(text, utf8(text).length);
  } catch (error) {
    if (error instanceof Malformed) return null;
    throw error;
  }
}

/**
 * What the log began with, as a line and its fields, and the ledgers before this one, the first one first; null where
 * these do not follow on each other, or the terms do not go on as they were.
 */
function pastOf(line, genesis) {
  if (!genesis.has('continues')) return { line, founding: genesis, before: [] };
  const first = utf8(genesis.get('continues').get('founding'));
  const founding = readGenesisLine(first, isAuthority, isValidator);
  if (!(founding instanceof Map) || founding.has('continues') || !differ(founding.get('validators'))) return null;
  const before = genesis.get('continues').get('ledgers').map((it) => {
    return { id: it.get('ledger'), height: it.get('height'), size: it.get('size'), signed: headOf(it.get('checkpoint')) };
  });
  const follows = ({ height, size, signed }, at) => {
    const last = before[at - 1];
    if (signed === null || size < signed.head.size || signed.origin === genesis.get('origin')) return false;
    return !last || (last.height < height && last.size < size && last.signed.origin !== signed.origin);
  };
  const begins = () => before[0].id === digest(leafHash(first)) && before[0].signed.origin === founding.get('origin');
  const isKept = (field) => genesis.get(field) === founding.get(field);
  const holds = before.length > 0 && before.every(follows) && begins() && genesis.get('authorities').length === 0;
  return holds && ['clock', 'grace_s', 'heartbeat_s'].every(isKept) ? { line: first, founding, before } : null;
}

/** The ledger that decided the block at `height`: this one, or one that it continues. */
export function ledgerAt({ ledger, past }, height) {
  return past.before.find((it) => height <= it.height)?.id ?? ledger;
}

/** The genesis whose leaf hash is the anchor: its ledger, fields and policy. Stops where it is not, or is unread. */
export function trustedGenesis(line, anchor) {
  const ledger = digest(leafHash(line));
  if (!isDigest(anchor)) {
    const next = "take the ledger's hash from a printed circular or another channel, and give it as anchor";
    cannotTell('you have not said which ledger you trust', next);
  }
  if (ledger !== anchor) {
    if (line.at(-2) === 13) cannotTell("the receipt's line ends were changed on its way", 'fetch the receipt again');
    const next = 'check that the anchor is of this ledger; trust no hash that came with what you check';
    cannotTell(`this is of another ledger, ${ledger}, than the one that you trust`, next);
  }
  const genesis = readGenesisLine(line, isAuthority, isValidator);
  if (genesis === 'newer') cannotTell('the genesis line has a format that this verifier does not know', NEWER);
  const unread = 'the genesis that you trust cannot be read';
  if (genesis === null || !differ(genesis.get('validators'))) cannotTell(unread, NEWER);
  const past = pastOf(line, genesis);
  if (past === null) cannotTell(unread, NEWER);
  const policy = readPolicy(genesis.get('policy'));
  if (policy === null) cannotTell(`${unread}: its policy`, NEWER);
  if (policy.origin !== genesis.get('origin')) cannotTell(`${unread}: its policy has another origin`, NEWER);
  return { ledger, genesis, policy, past };
}

/** What the check of the genesis found. */
export function genesisFound({ genesis, policy, past }) {
  const notice = genesis.has('notice') ? `; notice: ${plain(genesis.get('notice'))}` : '';
  const last = past.before.at(-1);
  const runners = new Set(genesis.get('validators').map((it) => it.get('organization')));
  const continues = last ? `; continues ${last.id} after entry ${last.size - 1}, by ${[...runners].join(', ')}` : '';
  return `is the one that you trust: ${policy.origin}, ${policy.seats.length} validators${notice}${continues}`;
}

/** What no verifier can see in this ledger. */
export function unseen({ genesis, past }) {
  const last = past.before.at(-1);
  return [
    ...(last ? [`that ${last.id} ended with entry ${last.size - 1}: its validators are gone`] : []),
    genesis.get('clock') === 'replay'
      ? 'times: this ledger replays history, and its times prove nothing'
      : "that the validators' clocks were right",
  ];
}

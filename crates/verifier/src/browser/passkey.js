// A passkey's signature as docs/protocol.md has it: one spelling, a verified person, the key's own host, no frame.
// @ts-check

import { base64, join, text } from './bytes.js';
import { sha256 } from './hash.js';
import { ORDER, ecdsaHolds, integer } from './p256.js';

/**
 * Reads what SSH has written. Its answers are used only once it is at the end, and then none of them was null.
 * @typedef {{ take(length: number): Uint8Array, string(): Uint8Array, isAtEnd(): boolean }} Reader
 * @typedef {(subtle: SubtleCrypto | undefined, signed: Uint8Array) => Promise<boolean>} Holds
 */

const KIND = 'sk-ecdsa-sha2-nistp256@openssh.com';

/** What may follow the origin: nothing more of `origin`, `topOrigin` or `crossOrigin`. */
const TAIL = /^(?=[ -~]{1,256}$)(,"crossOrigin":false)?(?!.*rigin")(,.*)?\}$/;

/** @type {(bytes: Uint8Array) => boolean} */
const isShortestPositive = (bytes) => (bytes[0] === 0 ? 0x80 <= bytes[1] : bytes[0] < 0x80);

/** @type {(origin: string, host: string) => boolean} */
function isOwn(origin, host) {
  const [, scheme, named] = /^(https?):\/\/([a-z0-9.-]{1,100})(:[0-9]{1,5})?$/.exec(origin) ?? [];
  return named === host && (scheme === 'https' || host === 'localhost');
}

/**
 * Reads the key and the signature of an SSH signature; gives what tells whether it holds, or null if it is no passkey's.
 * @type {(read: (bytes: Uint8Array) => Reader, keyBlob: Uint8Array, inner: Uint8Array) => Holds | null}
 */
export function readPasskey(read, keyBlob, inner) {
  const [key, parts] = [read(keyBlob), read(inner)];
  const [kind, curve, point, host] = [key.string(), key.string(), key.string(), key.string()];
  const [signedAs, numbers, trailer] = [parts.string(), read(parts.string()), parts.take(5)];
  const [origin, clientData, extensions] = [parts.string(), parts.string(), parts.string()];
  const spelled = [numbers.string(), numbers.string()];
  if (![key, parts, numbers].every((reader) => reader.isAtEnd())) return null;
  if (text(kind) !== KIND || text(curve) !== 'nistp256' || text(signedAs) !== `webauthn-${KIND}`) return null;
  const [r, s] = spelled.map(integer);
  if (!spelled.every(isShortestPositive) || ORDER <= r || ORDER / 2n < s || extensions.length !== 0) return null;
  if (point.length !== 65 || point[0] !== 4 || (trailer[0] & 0xc5) !== 0x05) return null;
  if (!isOwn(text(origin) ?? '', text(host) ?? '')) return null;
  return async (subtle, signed) => {
    const challenge = base64(signed).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
    const head = `{"type":"webauthn.get","challenge":"${challenge}","origin":"${text(origin)}"`;
    const said = text(clientData) ?? '';
    if (!said.startsWith(head) || !TAIL.test(said.slice(head.length))) return false;
    return ecdsaHolds(subtle, point, [r, s], join(sha256(host), trailer, sha256(clientData)));
  };
}

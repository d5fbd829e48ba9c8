// ECDSA over P-256 with SHA-256, by the browser's own cryptography or, at an address that offers none, as SEC 1 writes it.
// @ts-check

import { hex } from './bytes.js';
import { sha256 } from './hash.js';

/** @typedef {[bigint, bigint] | null} Point A point of the curve; null is the one at infinity. */

/** The order of the group. */
export const ORDER = 0xffffffff00000000ffffffffffffffffbce6faada7179e84f3b9cac2fc632551n;
const PRIME = 0xffffffff00000001000000000000000000000000ffffffffffffffffffffffffn;
const B = 0x5ac635d8aa3a93e7b3ebbd55769886bc651d06b0cc53b0f63bce3c3e27d2604bn;

/** @type {Point} */
const BASE = [
  0x6b17d1f2e12c4247f8bce6e563a440f277037d812deb33a0f4a13945d898c296n,
  0x4fe342e2fe1a7f9b8ee7eb4a7c0f9e162bce33576b315ececbb6406837bf51f5n,
];

/** @type {(bytes: Uint8Array) => bigint} */
export const integer = (bytes) => BigInt(`0x0${hex(bytes)}`);

/** @type {(value: bigint, modulus?: bigint) => bigint} */
const reduced = (value, modulus = PRIME) => ((value % modulus) + modulus) % modulus;

/** @type {(value: bigint, modulus?: bigint) => bigint} */
function inverse(value, modulus = PRIME) {
  let [rest, next, factor, nextFactor] = [modulus, reduced(value, modulus), 0n, 1n];
  while (next !== 0n) {
    [rest, next, factor, nextFactor] = [next, rest % next, nextFactor, factor - (rest / next) * nextFactor];
  }
  return reduced(factor, modulus);
}

/** @type {(one: Point, other: Point) => Point} */
function add(one, other) {
  if (one === null || other === null) return one ?? other;
  const [[x1, y1], [x2, y2]] = [one, other];
  if (x1 === x2 && y1 !== y2) return null;
  const slope = reduced(x1 === x2 ? (3n * x1 * x1 - 3n) * inverse(2n * y1) : (y2 - y1) * inverse(x2 - x1));
  const x = reduced(slope * slope - x1 - x2);
  return [x, reduced(slope * (x1 - x) - y1)];
}

/**
 * By doubling and adding; nothing here is secret.
 * @type {(point: Point, scalar: bigint) => Point}
 */
function times(point, scalar) {
  if (scalar === 0n) return null;
  return add(scalar & 1n ? point : null, times(add(point, point), scalar >> 1n));
}

/**
 * Whether r and s, both between 0 and the order, sign a message under the key `04`, X, Y.
 * @type {(subtle: SubtleCrypto | undefined, key: Uint8Array, signature: bigint[], message: Uint8Array) => Promise<boolean>}
 */
export async function ecdsaHolds(subtle, key, [r, s], message) {
  const [x, y] = [integer(key.subarray(1, 33)), integer(key.subarray(33))];
  if (PRIME <= x || PRIME <= y || reduced(x * x * x - 3n * x + B - y * y) !== 0n) return false;
  if (subtle) {
    const imported = await subtle.importKey('raw', key.slice(), { name: 'ECDSA', namedCurve: 'P-256' }, false, ['verify']);
    const both = Uint8Array.from({ length: 64 }, (_, at) => Number((((r << 256n) | s) >> BigInt(504 - 8 * at)) & 0xffn));
    return subtle.verify({ name: 'ECDSA', hash: 'SHA-256' }, imported, both, message.slice());
  }
  const factor = inverse(s, ORDER);
  const found = add(times(BASE, (integer(sha256(message)) * factor) % ORDER), times([x, y], (r * factor) % ORDER));
  return found !== null && found[0] % ORDER === r;
}

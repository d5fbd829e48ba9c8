// The files that a reader holds, and which part of the check each is.

import { readArchive } from './archive.js';
import { join, same } from './bytes.js';
import { splitEntry } from './record.js';

/** The parts of a check, and the words for them. */
const PARTS = {
  genesis: 'Genesis',
  entry: 'Entry',
  proof: 'Proof',
  seal: 'Seal',
  path: 'Path of the seal',
  dossier: 'Dossier',
  document: 'Document',
  since: 'Older checkpoint',
};

/** How parts begin, which tells them from a document that has the name of one. */
const BEGINNINGS = {
  genesis: '{"authorities":',
  entry: '{"at":',
  proof: 'c2sp.org/tlog-proof@',
  seal: '{"count":',
  path: 'index ',
  dossier: 'about\0',
};

/** What macOS and Windows leave in a folder unasked. */
const CLUTTER = /^(\.DS_Store|\._.*|desktop\.ini|Thumbs\.db)$/i;

/** The files that were dropped within the folder of a receipt, whose document lies beside that folder and not in it. */
const inReceipts = new WeakSet();

/** More than any part of a receipt may have: what is longer is refused by its length. */
export const PART_BYTES_MAX = 70000;

/** The words for a part; a change of validators has two, such as `0001.entry` and `0001.proof`. */
export function wordsFor(part) {
  return PARTS[part] ?? 'Change of validators';
}

async function beginning(file) {
  return new TextDecoder('latin1').decode(await file.slice(0, 512).arrayBuffer());
}

const isArchiveFrom = (start, first) => start.slice(257, 262) === 'ustar' && start.startsWith(`${first}\0`);

/** Which part a file is, by its name; a dossier also by its first bytes. */
function partOf({ name: given }, start) {
  // Downloads are named `proof (1)` or `proof.txt` at times.
  const name = given.toLowerCase().replace(/\.txt$/, '').replace(/ ?\(\d+\)$/, '');
  if (['genesis', 'entry', 'proof', 'seal', 'record'].includes(name)) return name;
  if (name === 'seal.path') return 'path';
  if (/^[0-9]{4}\.(?:entry|proof)$/.test(name)) return name;
  if (/(^|\.)checkpoint$/.test(name)) return 'since';
  // One that lacks its first file, or was packed anew, is a dossier too, and is told what is wrong with it.
  const isDossier = start.slice(257, 262) === 'ustar' && /^(\.\/)?(about\0|checkpoint\0|entries\/)/.test(start);
  const isNamedSo = /(^|\.)dossier(\.tar)?$|\.(deliverable|meeting|contribution)\..*\.tar$/.test(name);
  return isDossier || isNamedSo ? 'dossier' : 'document';
}

/** What a file is by its name, and whether it also begins as such a part does. */
async function claimOf(file) {
  const start = await beginning(file);
  const part = partOf(file, start);
  const isInReceipt = inReceipts.has(file) || file.webkitRelativePath?.includes('.receipt/');
  const isStray = part === 'document' && (CLUTTER.test(file.name) || isInReceipt);
  if (isStray) return { file, part: 'unused' };
  const isPacked = /\.(gz|tgz|zip|xz|bz2|zst|7z)$/i.test(file.name);
  return { file, part, isPacked, isAlike: start.startsWith(BEGINNINGS[part.replace(/^[0-9]{4}\./, '')] ?? '') };
}

/** What a file is, or the parts in a receipt that comes as one archive; whatever else is in that is `unused`. */
export async function claimsOf(file) {
  const parts = isArchiveFrom(await beginning(file), 'entry') && readArchive(new Uint8Array(await file.arrayBuffer()));
  if (!(parts instanceof Map)) return [await claimOf(file)];
  const isPart = (name) => /^(?:genesis|entry|proof|seal|seal\.path|epochs\/[0-9]{4}\.(?:entry|proof))$/.test(name);
  const claim = async ([name, bytes]) =>
    isPart(name)
      ? claimOf(new File([bytes], name.replace('epochs/', '')))
      : { file: new File([], `${name} in ${file.name}`), part: 'unused' };
  return Promise.all(Array.from(parts, claim));
}

/** Whether a file is the record as it was signed, which an entry holds as well. */
export async function isRecordOf(file, entry) {
  const [record, whole] = await Promise.all(
    [file, entry].map(async (it) => new Uint8Array(await it.slice(0, PART_BYTES_MAX).arrayBuffer())),
  );
  const { line, armour } = splitEntry(whole);
  return line !== undefined && same(record, join(line, armour));
}

/**
 * The files that are held, by what they are to the check: each one that was given, but for a part that was given anew.
 * What only has the name of a part is a document, unless nothing else could be that part.
 */
export function assigned(given) {
  const held = new Map();
  const add = (part, claims) => claims.length > 0 && held.set(part, [...(held.get(part) ?? []), ...claims]);
  const hasDossier = given.some((it) => it.part === 'dossier');
  for (const part of new Set(given.map((it) => it.part))) {
    const claims = given.filter((it) => it.part === part);
    const alike = claims.filter((it) => it.isAlike);
    const last = Math.max(...alike.map((it) => it.take));
    if (part === 'document' || part === 'since') {
      add(hasDossier ? part : 'document', claims);
    } else if (alike.length > 0 || (hasDossier && part !== 'dossier')) {
      add(part, alike.filter((it) => it.take === last));
      add('document', claims.filter((it) => !it.isAlike));
    } else {
      add(part, claims);
    }
  }
  return held;
}

/** The files of a folder that was dropped, and of folders in it. */
function filesIn(folder) {
  const reader = folder.createReader();
  const asFile = (entry) => new Promise((resolve, reject) => entry.file(resolve, reject));
  const more = () => new Promise((resolve, reject) => reader.readEntries(resolve, reject));
  const read = async (found) => {
    // A reader gives some entries at a time, and none at the end.
    const some = await more();
    if (some.length === 0) {
      const inner = found.map((entry) => (entry.isFile ? asFile(entry) : filesIn(entry)));
      const files = (await Promise.all(inner)).flat();
      if (folder.name.endsWith('.receipt')) files.forEach((file) => inReceipts.add(file));
      return files;
    }
    return read([...found, ...some]);
  };
  return read([]);
}

/** The files that were dropped, also those in a dropped folder. */
export async function dropped(transfer) {
  // Both must be asked for before the event has passed.
  const folders = Array.from(transfer.items, (item) => item.webkitGetAsEntry?.()).filter((it) => it?.isDirectory);
  const names = folders.map((folder) => folder.name);
  const files = Array.from(transfer.files).filter((file) => !names.includes(file.name));
  return [...files, ...(await Promise.all(folders.map(filesIn))).flat()];
}

/** A file's size as people read it. */
export function sizeOf({ size }) {
  if (size < 10000) return `${size} bytes`;
  return size < 10000000 ? `${Math.round(size / 1000)} kB` : `${Math.round(size / 1000000)} MB`;
}

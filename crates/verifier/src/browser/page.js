// The page: takes files, has them checked, and shows the verdict.

import { checkDossier } from './dossier.js';
import { fileIdentity } from './hash.js';
import { PART_BYTES_MAX, assigned, claimsOf, dropped, isRecordOf, sizeOf, wordsFor } from './held.js';
import { checkReceipt } from './receipt.js';

const RECEIPT = ['genesis', 'entry', 'proof'];
const DOSSIER_BYTES_MAX = 300000000;
const MARKS = { VERIFIED: '✓', 'NOT VERIFIED': '✗', 'CANNOT TELL': '?' };

const at = (id) => document.getElementById(id);
/** What was given: files, what each is by its name, and with which others it came. */
let given = [];
/** The same by what it is to the check. */
let held = new Map();
let runs = 0;

/** Who is asked for what proves a document that is given alone: nobody, unless a node serves the page. */
let source = null;
/** Why nothing came from there; what did belongs to that document, and `isFetched`. */
let absence = null;
let takes = 0;

/** Sets whom to ask: `find(digest)` gives the files that prove the document, or none. */
export function askFrom(find) {
  source = find;
}

function element(name, { text = '', ...attributes } = {}, ...children) {
  const made = document.createElement(name);
  made.textContent = text;
  for (const [attribute, value] of Object.entries(attributes)) made.setAttribute(attribute, value);
  made.append(...children);
  return made;
}

/** Holds files; parts that were given anew are let go. */
function keep(claims) {
  held = assigned(claims);
  given = [...held.values()].flat();
}

/** Lets go of what was fetched for a document. */
function forget() {
  absence = null;
  keep(given.filter((it) => !it.isFetched));
}

/** Asks for what proves a document that was given alone. */
async function complete(take) {
  const digests = await identities(globalThis.crypto?.subtle);
  if (take !== takes) return;
  const [{ digest }] = digests;
  at('said').textContent = `This node is asked about the fingerprint ${digest}, and told nothing else.`;
  const report = { word: 'CANNOT TELL', code: 15, anchor: 'none', notChecked: ['the file: nothing here proves it'] };
  try {
    const found = await source(digest);
    if (take !== takes) return;
    const claims = (await Promise.all(found.map(claimsOf))).flat();
    if (take !== takes) return;
    keep([...given, ...claims.map((it) => ({ ...it, take, isFetched: true }))]);
    if (found.length > 0) {
      at('said').textContent += ` It gave what proves the file: ${found.map((file) => file.name).join(', ')}.`;
      return;
    }
    const reason = `this node knows no record of a document with the fingerprint ${digest}`;
    absence = { ...report, reason, next: 'check that it is the file that was submitted, to the last byte' };
  } catch (error) {
    const next = 'try again, ask another node, or give the receipt yourself';
    absence = { ...report, reason: `this node gave no answer: ${error.message}`, next };
  }
}

function removal(part, claim) {
  const button = element('button', { type: 'button', text: 'Remove', 'aria-label': `Remove ${claim.file.name}` });
  button.addEventListener('click', () => {
    if (part === 'document') forget();
    keep(given.filter((other) => other !== claim));
    changed();
    at('files').focus();
  });
  return button;
}

function picker(part) {
  const input = element('input', { type: 'file', id: `pick-${part}` });
  input.addEventListener('change', () => {
    takes += 1;
    const claims = Array.from(input.files, (file) => ({ file, part, isAlike: true, take: takes }));
    keep([...given, ...claims]);
    changed();
    at('held').querySelector(`.of-${part} button`)?.focus();
  });
  const label = element('label', { for: input.id, text: 'Choose', 'aria-label': `Choose ${wordsFor(part)}` });
  return element('span', { class: 'pick' }, input, label);
}

function row(part, claim) {
  const missing = RECEIPT.includes(part) ? 'missing' : 'none: optional';
  const what = element('span', { class: 'what', text: wordsFor(part) });
  const name = element('span', { class: 'file', text: claim ? `${claim.file.name}, ${sizeOf(claim.file)}` : missing });
  const acts = element('span', { class: 'acts' }, claim ? removal(part, claim) : picker(part));
  return element('li', { class: `of-${part}` }, what, name, acts);
}

function showHeld() {
  const usual = held.has('dossier') ? ['dossier', 'document', 'since'] : [...RECEIPT, 'document'];
  const parts = new Set([...usual, ...held.keys()]);
  // What a node has given goes with the document, and is not the reader's to remove.
  const isOwn = (claim) => !claim?.isFetched;
  const rows = [...parts].flatMap((part) =>
    (held.get(part) ?? [undefined]).filter(isOwn).map((claim) => row(part, claim)),
  );
  at('held').replaceChildren(...(held.size > 0 ? rows : []));
}

/** A finding, in which hashes are set apart. */
function finding(text) {
  const parts = text.split(/((?:sha256:[0-9a-f]{64}|SHA256:[A-Za-z0-9+/]{43}))/);
  return parts.map((part, at) => (at % 2 === 1 ? element('code', { text: part }) : part));
}

/** A reason as a sentence. */
function sentence(text) {
  return text === '' ? '' : `${text[0].toUpperCase()}${text.slice(1)}${text.endsWith('.') ? '' : '.'}`;
}

function showStep(step, word) {
  const failed = { 'NOT VERIFIED': ['failed', '✗ does not hold'], 'CANNOT TELL': ['unsure', '? cannot tell'] }[word];
  const [kind, mark] = step.isPassed ? ['passed', '– passed over'] : step.holds ? ['held', '✓ holds'] : failed;
  const name = element('span', { class: 'name', text: step.name }, element('span', { class: 'mark-word', text: mark }));
  const number = element('span', { class: 'number', text: String(step.number) });
  return element('li', { class: kind }, number, name, element('span', { class: 'found' }, ...finding(step.found)));
}

function showList(id, texts) {
  at(id).replaceChildren(...texts.map((text) => element('li', { text })));
}

function show(report) {
  const section = at('verdict');
  if (report.word) section.dataset.word = report.word;
  else delete section.dataset.word;
  section.dataset.code = report.code ?? '';
  at('word').textContent = report.word ? `${MARKS[report.word]} ${report.word}` : 'No verdict yet';
  at('reason').replaceChildren(...finding(sentence(report.reason || 'every check that was made holds')));
  at('next').textContent = sentence(report.next ?? '');
  at('steps').replaceChildren(...(report.steps ?? []).map((step) => showStep(step, report.word)));
  showList('not-checked', report.notChecked ?? []);
  showList('shown-list', report.shown ?? []);
  at('shown').hidden = !report.shown?.length;
  at('trusted').textContent = report.anchor ?? '';
  const how = globalThis.crypto?.subtle
    ? 'Signatures are checked with this browser’s own cryptography.'
    : 'This address offers no cryptography of the browser’s own, so the library in this page checks signatures.';
  at('means').textContent = how;
  at('rest').hidden = !report.word;
}

async function bytesOf(part, limit = PART_BYTES_MAX) {
  const [{ file }] = held.get(part);
  return new Uint8Array(await file.slice(0, limit).arrayBuffer());
}

/** The parts of each change of validators, from epoch 1 on. */
function changes() {
  const count = [...held.keys()].filter((part) => /^[0-9]/.test(part)).length;
  return Array.from({ length: Math.ceil(count / 2) }, (_, at) => {
    const epoch = String(at + 1).padStart(4, '0');
    return [`${epoch}.entry`, `${epoch}.proof`];
  });
}

/** What cannot be judged, since more files are held of one kind than a check can look at. */
function surplus() {
  const isOne = (part) => (held.has('dossier') ? ['dossier', 'since'].includes(part) : true);
  const [part, claims] = [...held].find(([kind, { length }]) => isOne(kind) && length > 1) ?? [];
  if (!part) return null;
  const names = claims.map(({ file }) => file.name).join(', ');
  const reason = part === 'document' ? 'a receipt proves one document' : `only one “${wordsFor(part)}” can be looked at`;
  return { reason: `${reason}, and these are held: ${names}`, next: 'remove all but the one that you ask about' };
}

function progress(done) {
  at('progress').hidden = false;
  at('progress').value = done;
}

async function identities(subtle) {
  const found = [];
  // One after the other, since each may be large.
  for (const { file } of held.get('document') ?? []) found.push(await fileIdentity(file, subtle, progress));
  return found;
}

/** What comes of the files that are held. */
async function judge(subtle) {
  const typed = at('anchor').value.replace(/\s/g, '');
  const anchor = /^[0-9a-f]{64}$/i.test(typed) ? `sha256:${typed.toLowerCase()}` : typed;
  if (held.size === 0) return { reason: 'nothing has been given to check' };
  const tooMuch = surplus();
  if (tooMuch) return tooMuch;
  if (held.size === 1 && given.some((it) => it.isPacked)) {
    const next = 'if it holds a dossier or a receipt, unpack it and give that; if it is the document, add its receipt';
    return { word: 'CANNOT TELL', code: 15, reason: 'this file is packed, and nothing beside it proves it', next };
  }
  if (held.has('dossier')) {
    const dossier = await bytesOf('dossier', DOSSIER_BYTES_MAX);
    const since = held.has('since') ? await bytesOf('since') : null;
    return checkDossier({ dossier, files: await identities(subtle), since }, anchor, subtle, progress);
  }
  const lacks = (parts) => parts.filter((part) => !held.has(part));
  const pairs = [...(held.has('seal') || held.has('path') ? ['seal', 'path'] : []), ...changes().flat()];
  const missing = lacks([...RECEIPT, ...pairs]).map((part) => (/^[0-9]/.test(part) ? part : wordsFor(part).toLowerCase()));
  if (missing.length > 0) {
    const reason = `still needed of the receipt: ${missing.join(', ')}`;
    // Half of a pair says nothing, and nobody can tell what the other half would.
    const verdict = lacks(RECEIPT).length === 0 ? { word: 'CANNOT TELL', code: 15 } : {};
    return { ...verdict, reason, next: 'plenary receipt get FILE fetches a receipt' };
  }
  const [genesis, entry, proof] = await Promise.all(RECEIPT.map((part) => bytesOf(part)));
  const [file = null] = await identities(subtle);
  const epochs = [];
  for (const [change, receipt] of changes()) {
    epochs.push({ entry: await bytesOf(change), proof: await bytesOf(receipt) });
  }
  const tip = held.has('seal') ? { seal: await bytesOf('seal'), path: await bytesOf('path') } : null;
  return checkReceipt({ genesis, entry, proof, file, epochs, tip }, anchor, subtle);
}

/** Checks anew; what an earlier run finds after that is dropped. */
async function changed() {
  runs += 1;
  const run = runs;
  showHeld();
  at('verdict').setAttribute('aria-busy', 'true');
  let report;
  try {
    report = absence ?? (await judge(globalThis.crypto?.subtle));
  } catch (error) {
    report = { word: 'CANNOT TELL', code: 15, reason: `a file cannot be read: ${error}`, next: 'choose it again' };
  }
  if (run !== runs) return;
  at('progress').hidden = true;
  show(report);
  at('verdict').setAttribute('aria-busy', 'false');
}

/** What files are; a record as it was signed is `unused` beside its entry, and a document otherwise. */
async function claimed(files) {
  const claims = (await Promise.all(files.map(claimsOf))).flat();
  const entries = [...given, ...claims].filter(({ part }) => part === 'entry');
  for (const claim of claims.filter(({ part }) => part === 'record')) {
    const found = await Promise.all(entries.map((entry) => isRecordOf(claim.file, entry.file)));
    claim.part = found.includes(true) ? 'unused' : 'document';
  }
  return claims;
}

async function take(files) {
  if (files.length === 0) return;
  runs += 1;
  takes += 1;
  const take = takes;
  at('verdict').setAttribute('aria-busy', 'true');
  const claims = await claimed(files);
  const unused = claims.filter(({ part }) => part === 'unused').map(({ file }) => file.name);
  at('said').textContent = unused.length > 0 ? `Not needed: ${unused.join(', ')}.` : '';
  forget();
  // Documents alone take the place of others. Beside parts they do not: whoever made those may have added them.
  const areDocuments = !held.has('dossier') && claims.every(({ part }) => ['document', 'since'].includes(part));
  const others = given.filter((it) => !areDocuments || !held.get('document')?.includes(it));
  keep([...others, ...claims.filter(({ part }) => part !== 'unused').map((it) => ({ ...it, take }))]);
  const isAlone = held.size === 1 && held.get('document')?.length === 1;
  if (source !== null && isAlone) await complete(take);
  if (take !== takes) return;
  await changed();
  at('verdict').scrollIntoView({ block: 'nearest' });
}

function start() {
  for (const id of ['files', 'folder']) {
    at(id).addEventListener('change', (event) => take(Array.from(event.target.files)));
  }
  at('anchor').addEventListener('input', changed);
  // A file that misses the zone must not replace the page.
  addEventListener('dragover', (event) => {
    event.preventDefault();
    at('drop').classList.add('over');
  });
  addEventListener('dragleave', () => at('drop').classList.remove('over'));
  addEventListener('drop', async (event) => {
    event.preventDefault();
    at('drop').classList.remove('over');
    try {
      await take(await dropped(event.dataTransfer));
    } catch {
      // A page from a disk may not look into a folder that is dropped.
      at('said').textContent = 'This browser does not open the folder here: choose it with the button, or drop its files.';
    }
  });
  show({ reason: 'nothing has been given to check' });
}

start();

// Sends a file as soon as it is chosen, and keeps long texts in the tab until they are recorded.
// @ts-check

const DRAFT = 'plenary-draft';

/** @type {(file: File, form: HTMLFormElement) => Promise<string>} */
async function upload(file, form) {
  if (file.size === 0) throw new Error('it is empty');
  if (Number(form.dataset.limit) < file.size) throw new Error(`this node keeps files of ${form.dataset.limit} bytes at most`);
  const hash = new Uint8Array(await crypto.subtle.digest('SHA-256', await file.arrayBuffer()));
  const digest = `sha256:${Array.from(hash, (byte) => byte.toString(16).padStart(2, '0')).join('')}`;
  const headers = { 'plenary-token': String(new FormData(form).get('token')) };
  const answer = await fetch(`/documents/${digest}`, { method: 'PUT', headers, body: file });
  if (!answer.ok) throw new Error(answer.status === 401 ? 'you are signed in no more' : (await answer.json()).message);
  return digest;
}

/**
 * A file as text for a field, so that it goes along with the form and is kept nowhere.
 * @type {(file: File) => Promise<string>}
 */
async function enclose(file) {
  if (600_000 < file.size) throw new Error('it has more than 600 kB; save the list by itself, or as CSV');
  return btoa(Array.from(new Uint8Array(await file.arrayBuffer()), (byte) => String.fromCharCode(byte)).join(''));
}

/**
 * Whether all files that were chosen have arrived; each then stands in the form, to be ticked off.
 * @type {(input: HTMLInputElement, form: HTMLFormElement, status: Element) => Promise<boolean>}
 */
async function take(input, form, status) {
  const files = [...(input.files ?? [])];
  input.value = '';
  for (const file of files) {
    status.textContent = `Sending ${file.name}…`;
    try {
      const name = input.dataset.field;
      const value = 'enclosed' in input.dataset ? await enclose(file) : `${await upload(file, form)} ${file.name}`;
      const label = Object.assign(document.createElement('label'), { className: 'choice' });
      label.append(Object.assign(document.createElement('input'), { type: 'checkbox', name, value, checked: true }), file.name);
      if (!input.multiple) status.parentElement?.querySelector('.choice')?.remove();
      status.before(label);
      status.textContent = `${file.name} has arrived.`;
    } catch (error) {
      status.textContent = `${file.name} was not taken: ${error instanceof Error ? error.message : error}.`;
      return false;
    }
  }
  return true;
}

/** @type {(form: HTMLFormElement) => void} */
function attend(form) {
  /** @type {Set<Promise<boolean>>} */
  const sending = new Set();
  for (const input of form.querySelectorAll('input')) {
    const status = input.closest('fieldset')?.querySelector('[role=status]');
    if (input.type !== 'file' || !status) continue;
    input.addEventListener('change', () => {
      const taken = take(input, form, status);
      sending.add(taken);
      taken.finally(() => sending.delete(taken));
    });
  }
  form.addEventListener('submit', async (event) => {
    if (sending.size === 0) return;
    event.preventDefault();
    if ((await Promise.all(sending)).every(Boolean)) form.requestSubmit(event.submitter);
  });
  for (const area of form.querySelectorAll('textarea')) {
    const key = `${DRAFT} ${location.pathname}${location.search} ${area.name}`;
    area.value ||= sessionStorage.getItem(key) ?? '';
    area.addEventListener('input', () => sessionStorage.setItem(key, area.value));
  }
}

const form = document.forms.namedItem('act');
if (form) attend(form);
else for (const key of Object.keys(sessionStorage).filter((it) => it.startsWith(DRAFT))) sessionStorage.removeItem(key);

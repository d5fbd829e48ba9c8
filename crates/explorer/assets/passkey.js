// Asks the browser for a passkey before a form is sent. What is signed is built here, of what the page shows.
// @ts-check

/** Where the id of the passkey that was made last is kept, until it has signed for itself. */
const NEWEST = 'plenary-newest-passkey';

/** @type {(text: string) => number[]} */
const utf8 = (text) => [...new TextEncoder().encode(text)];

/** @type {(bytes: ArrayBuffer | null) => string} */
const base64 = (bytes) => btoa(String.fromCharCode(...new Uint8Array(bytes ?? new ArrayBuffer(0))));

/** @type {(form: HTMLFormElement, fields: Record<string, string>) => void} */
function fill(form, fields) {
  for (const [name, value] of Object.entries(fields)) {
    form.querySelector(`[name="${name}"]`)?.remove();
    form.append(Object.assign(document.createElement('input'), { type: 'hidden', name, value }));
  }
}

/**
 * Has a text signed as `ssh-keygen -Y sign` would sign it.
 * @type {(form: HTMLFormElement, namespace: string, text: string) => Promise<void>}
 */
async function sign(form, namespace, text) {
  const hash = [...new Uint8Array(await crypto.subtle.digest('SHA-512', Uint8Array.from(utf8(text))))];
  const strings = [utf8(namespace), [], utf8('sha512'), hash].flatMap((bytes) => [0, 0, 0, bytes.length, ...bytes]);
  const known = form.dataset.credential === 'new' ? sessionStorage.getItem(NEWEST) : form.dataset.credential;
  /** @type {PublicKeyCredentialRequestOptions} */
  const publicKey = {
    challenge: Uint8Array.from([...utf8('SSHSIG'), ...strings]),
    allowCredentials: known ? [{ type: 'public-key', id: Uint8Array.from(atob(known), (it) => it.charCodeAt(0)) }] : [],
    userVerification: 'required',
  };
  const passkey = /** @type {PublicKeyCredential} */ (await navigator.credentials.get({ publicKey }));
  const answer = /** @type {AuthenticatorAssertionResponse} */ (passkey.response);
  fill(form, {
    authenticator: base64(answer.authenticatorData),
    client: base64(answer.clientDataJSON),
    signature: base64(answer.signature),
    handle: base64(answer.userHandle),
    credential: base64(passkey.rawId),
  });
}

/** @type {(form: HTMLFormElement) => Promise<void>} */
async function create(form) {
  const member = String(new FormData(form).get('member')).trim();
  const name = form.dataset.name ?? member;
  // Under the same handle, a device would overwrite the passkey that it has.
  const handle = `${member.split('/').at(-1)} ${crypto.randomUUID().slice(0, 8)}`;
  /** @type {PublicKeyCredentialCreationOptions} */
  const publicKey = {
    rp: { name: 'Plenary' },
    user: { id: Uint8Array.from(utf8(handle)), name, displayName: name },
    challenge: crypto.getRandomValues(new Uint8Array(32)),
    pubKeyCredParams: [{ type: 'public-key', alg: -7 }],
    authenticatorSelection: { residentKey: 'required', userVerification: 'required' },
  };
  const passkey = /** @type {PublicKeyCredential} */ (await navigator.credentials.create({ publicKey }));
  sessionStorage.setItem(NEWEST, base64(passkey.rawId));
  fill(form, { public: base64(/** @type {AuthenticatorAttestationResponse} */ (passkey.response).getPublicKey()) });
}

/** @type {() => Promise<string>} */
async function challenge() {
  const text = await (await fetch('/sign-in/challenge')).text();
  if (!/^[0-9a-f]{64}$/.test(text)) throw new Error('the node gives no challenge');
  return text;
}

/** @type {(form: HTMLFormElement) => Promise<void>} */
async function prepare(form) {
  const { passkey, ledger, record } = form.dataset;
  if (passkey === 'sign-in') {
    const token = await challenge();
    fill(form, { token });
    return sign(form, 'plenary-read', `plenary-read/v1\nledger ${ledger}\nnode ${location.host}\nPOST /sign-in\nchallenge ${token}\n`);
  }
  if (passkey === 'create') await create(form);
  if (passkey === 'recall') await sign(form, 'plenary-recall', `plenary-recall/v1\nrecord ${record}\n`);
  if (passkey === 'record') await sign(form, 'plenary-record', document.getElementById('line')?.textContent ?? '');
  // Who has no session yet has a challenge for a token.
  if (location.pathname.startsWith('/sign-in')) fill(form, { token: await challenge() });
}

for (const form of document.forms) {
  const [button, status] = [form.querySelector('button'), form.querySelector('[role=status]')];
  if (!form.dataset.passkey || !button || !status || !globalThis.PublicKeyCredential) continue;
  button.disabled = false;
  status.textContent = '';
  form.addEventListener('submit', async (event) => {
    event.preventDefault();
    status.textContent = 'Your device asks for your fingerprint, face or PIN, or shows a code for your phone.';
    try {
      await prepare(form);
      status.textContent = 'Being sent…';
      form.submit();
    } catch (error) {
      const isDeclined = error instanceof DOMException && error.name === 'NotAllowedError';
      status.textContent = `Nothing was signed. Try again, or use another device.${isDeclined ? '' : ` (${error})`}`;
    }
  });
}

// An invitation's code stands behind `#`, which the browser has not sent.
const invitation = document.getElementById('invitation');
if (invitation instanceof HTMLInputElement) invitation.value ||= location.hash.slice(1);

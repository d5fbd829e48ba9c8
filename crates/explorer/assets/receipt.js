// Hands the verifier the receipt of the record that the address names, as if it had been dropped on the page.
// @ts-check

const record = new URLSearchParams(location.search).get('record') ?? '';
const files = document.getElementById('files');

// A record has its receipt a moment after it is final.
for (let tries = 0; /^sha256:[0-9a-f]{64}$/.test(record) && files instanceof HTMLInputElement && tries < 40; tries += 1) {
  const answer = await fetch(`/records/${record}/receipt.tar`);
  if (answer.ok) {
    const transfer = new DataTransfer();
    transfer.items.add(new File([await answer.blob()], 'receipt.tar'));
    files.files = transfer.files;
    files.dispatchEvent(new Event('change'));
  }
  if (answer.status !== 503) break;
  await new Promise((resolve) => setTimeout(resolve, 500));
}

// Keeps a page up to date without a stream: the server renders it again, and only the differences in [data-fresh] are applied, so that
// focus, selection and open sections remain. The page is complete without this script.

import { leave, setBadge } from './badge.js';
import { change, isOutdated } from './change.js';
import { repeat } from './repeat.js';
import { ask, released } from './touch.js';

const REFRESH_MS = 3_000;
const OLD_MS = 5_000;
const SILENCE_MS = 10_000; // then the page connects again

const isSending = () => document.querySelector('form[aria-busy]') !== null;

async function load() {
  const late = setTimeout(setBadge, OLD_MS - REFRESH_MS, 'lost');
  try {
    const response = await fetch(location.href, { cache: 'no-store', signal: AbortSignal.timeout(SILENCE_MS) });
    if (response.status >= 500) throw new Error(`status ${response.status}`);
    return new DOMParser().parseFromString(await response.text(), 'text/html');
  } finally {
    clearTimeout(late);
  }
}

export async function refresh() {
  const question = ask();
  // The server may render this page before it applies that form, even if the form's response arrives first.
  const wasSending = isSending();
  let page;
  try {
    page = await load();
  } catch {
    setBadge('lost');
    return;
  }
  const fresh = page.querySelector('[data-fresh]');
  // The user is signed out, or the node was removed: the server's page explains it.
  if (fresh === null) {
    leave();
    return;
  }
  await released();
  // The response to a form is newer, and shown only once.
  if (wasSending || isSending() || isOutdated(question)) return;
  change(document.querySelector('[data-fresh]'), fresh, question);
  document.dispatchEvent(new CustomEvent('corelink:fresh'));
  setBadge('live');
}

setBadge('live'); // the page has the first values already
setTimeout(repeat, REFRESH_MS, async () => {
  await refresh();
  return REFRESH_MS;
});

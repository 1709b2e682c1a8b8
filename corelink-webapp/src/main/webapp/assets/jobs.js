// The Jobs tab. The server pushes the cells that changed, and a hash of everything else (JobFeed.java). When that hash changes, or the
// user searches, the page fetches its rows again.

import { leave } from './badge.js';
import { write } from './cell.js';
import { change, isOutdated } from './change.js';
import { keepTabStop } from './job-keys.js';
import { follow } from './live.js';
import { steadily } from './steady.js';
import { ask, enter, focus, released } from './touch.js';

const TYPING_MS = 250;
const RESORT_MS = 10_000;

const section = document.getElementById('jobs');
const box = document.getElementById('q');
const part = document.getElementById('part');
const cells = new Map(); // row id -> texts, by the numbers in data-live

let typing = null;
let loading = 0;
let loadedAt = performance.now();

function showCells() {
  for (const link of part.querySelectorAll('[data-row]')) {
    const texts = cells.get(link.dataset.row);
    for (const place of texts ? link.closest('tr').querySelectorAll('[data-live]') : []) {
      if (place.textContent !== texts[place.dataset.live]) write(place, texts[place.dataset.live]);
    }
  }
}

function markSorted(root) {
  for (const link of root.querySelectorAll('.sort:not([data-direction="none"])')) link.closest('th').ariaSort = link.dataset.direction;
}

/** Fetches the rows for the present URL. Only the user's own requests keep the session alive. */
async function load(isByUser) {
  const question = ask();
  const url = location.href;
  loading += 1;
  try {
    const response = await fetch(url, { cache: 'no-store', headers: isByUser ? { 'X-CoreLink-Person': 'true' } : {} });
    if (response.status >= 500) throw new Error(`status ${response.status}`);
    const page = new DOMParser().parseFromString(await response.text(), 'text/html');
    if (!page.getElementById('jobs')) {
      leave();
      return;
    }
    await released();
    if (url !== location.href || isOutdated(question)) return;
    markSorted(page);
    for (const id of ['tabs', 'periods', 'fault', 'part']) change(document.getElementById(id), page.getElementById(id), question);
    showCells();
    keepTabStop();
    loadedAt = performance.now();
  } catch {
    delete part.dataset.layout; // the next update tries again
    if (isByUser) steadily(() => { document.getElementById('fault').textContent = section.dataset.lost; });
  } finally {
    loading -= 1;
  }
}

/** Cancels without leaving the page. Any other answer, such as a password prompt, is the job's page. */
async function cancel(form) {
  if (form.dataset.question && !confirm(form.dataset.question)) return;
  const links = () => [...part.querySelectorAll('.job-link')];
  const index = links().indexOf(form.closest('tr')?.querySelector('.job-link'));
  let text = section.dataset.notCancelled;
  try {
    const body = new URLSearchParams(new FormData(form));
    const response = await fetch(form.action, { method: 'POST', body, headers: { 'X-CoreLink-Person': 'true' } });
    const result = new DOMParser().parseFromString(await response.text(), 'text/html').getElementById('cancel-result');
    if (response.ok && !result) {
      location.assign(response.url);
      return;
    }
    text = result?.textContent ?? text;
  } catch (error) {
    console.info("Couldn't cancel", error);
  }
  steadily(() => { document.getElementById('cancel-result').textContent = text; });
  await load(true);
  const next = links()[Math.min(Math.max(index, 0), links().length - 1)];
  if (!part.contains(document.activeElement)) focus(next ?? box);
}

function withSearch(href) {
  const url = new URL(href);
  if (url.searchParams.get('q') !== (box.value || null)) url.searchParams.delete('page');
  if (box.value === '') url.searchParams.delete('q');
  else url.searchParams.set('q', box.value);
  return url.href;
}

function search() {
  clearTimeout(typing);
  history.replaceState(null, '', withSearch(location.href));
  load(true);
}

function onUpdate(update) {
  if (update.from === 0) cells.clear();
  for (const [id, texts] of Object.entries(update.cells)) {
    if (texts.length === 0) cells.delete(id);
    else cells.set(id, texts);
  }
  showCells();
  const isResortDue = part.dataset.byValues === 'true' && performance.now() - loadedAt > RESORT_MS && !part.querySelector('tbody tr:hover');
  if (loading === 0 && !document.hidden && (update.layout !== part.dataset.layout || isResortDue)) load(false);
}

box.addEventListener('input', () => {
  clearTimeout(typing);
  typing = setTimeout(search, TYPING_MS);
});
box.form.addEventListener('submit', (event) => {
  event.preventDefault();
  search();
});
part.addEventListener('submit', (event) => {
  if (!event.target.querySelector('.cancel-job')) return;
  event.preventDefault();
  cancel(event.target);
});
// A link that is clicked before the search results arrive keeps what was typed.
section.addEventListener('click', ({ target }) => {
  const link = target.closest('#tabs a, #periods a, #earlier, .sort, .pager a');
  if (link) link.href = withSearch(link.href);
});
document.addEventListener('keydown', (event) => {
  if (event.key !== '/' || event.ctrlKey || event.metaKey || event.altKey || event.target.closest('input, dialog')) return;
  event.preventDefault();
  enter(box);
});
markSorted(document);
keepTabStop();
follow(onUpdate, 0);

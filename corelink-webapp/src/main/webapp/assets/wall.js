// A wall display: a clock, a large line if the connection is lost, and the other view if there are too many nodes for a list.

import { clock } from './time.js';

const viewOf = (page) => page.querySelector('.views [aria-current=page]')?.dataset.view;
// A refresh of the rows can put the other view's markup into the page, but not its scripts.
const loadedView = viewOf(document);
const wallClock = document.querySelector('.wall-clock');
const lost = document.querySelector('.wall-lost');
const badge = document.getElementById('connection');
let lastUpdate = new Date();

function showTime() {
  wallClock.textContent = clock(new Date());
}

/** Reloads the page if the server would now send the other view. */
async function choose() {
  const response = await fetch(location.href, { cache: 'no-store' });
  const fresh = viewOf(new DOMParser().parseFromString(await response.text(), 'text/html'));
  // The sign-in page has no views.
  if (fresh && fresh !== loadedView) location.reload();
}

// If the server does not answer, the next change of the rows asks again.
const tryToChoose = () => choose().catch(() => {});

document.addEventListener('corelink:shown', (event) => {
  lastUpdate = new Date();
  if (event.detail.rows) tryToChoose();
});
new MutationObserver(() => {
  lost.textContent = badge.dataset.state === 'lost' ? lost.dataset.text.replace('{0}', clock(lastUpdate)) : '';
}).observe(badge, { attributeFilter: ['data-state'] });
showTime();
setInterval(showTime, 1_000);
// Rows may have been added since the page was rendered.
tryToChoose();

// Keeps the cluster page and the Jobs page up to date. The page is complete without scripts: the server renders every cell. The server
// sends updates with new values of changed cells (LiveUpdate.java). Each update starts at the revision at which the
// previous update ended. This module receives them in order, fetches missed updates, and shows the parts that both
// views share. The view shows the cells: the rows of the table (rows.js), the map (nodes.js) or the jobs (jobs.js).

import { leave, setBadge } from './badge.js';
import { steadily } from './steady.js';

const TRANSPORTS = ['websocket', 'sse', 'long-polling'];
const CONNECT_TIMEOUT_MS = 5_000;
const OLD_MS = 5_000; // the server sends at least every 3 s
const SILENCE_MS = 10_000; // then the page connects again
const LATE_MS = 2_000;
const RETRY_MS = [1_000, 2_000, 4_000, 8_000, 15_000];
const MAX_RECENT = 64;

const badge = document.getElementById('connection');
const strip = document.getElementById('strip');
const { boot } = document.querySelector('[data-boot]').dataset;

// ---- updates in order ----

let apply = null; // shows an update in the view
let revision = 0; // what the view shows
const recent = []; // the last updates: a view that was loaded in the meantime needs some of them again

// ---- what the page needs ----

const WITH_NODES = ['trouble', 'state', 'seen']; // an update of the list of nodes shows when these change

/** The part of an update: the cells of the list of nodes, unless the page shows, filters or sorts by others. */
function partNeeded() {
  const part = document.getElementById('part');
  if (part?.dataset.feed) return part.dataset.feed;
  const deciding = part?.dataset.deciding?.split(' ') ?? [];
  const isOfNodes = part?.querySelector('.nodes:not(:has(.gpu-list))') && deciding.every((column) => column === '' || WITH_NODES.includes(column));
  return isOfNodes ? 'nodes' : 'all';
}

let needed = partNeeded();
let connectAgain = () => {};

/** Passes all updates from this revision on to the view; 0 stands for a view that shows nothing yet. */
export function follow(applyUpdate, atRevision) {
  apply = applyUpdate;
  onLoaded(atRevision);
  if (atRevision === 0) catchUp(); // while the connection opens
}

/** The view was loaded again, and now shows this revision. */
export function onLoaded(newRevision) {
  revision = newRevision;
  const before = needed;
  needed = partNeeded();
  if (needed !== before) {
    recent.length = 0; // they lack cells, or have too many
    connectAgain();
  }
  recent.forEach(show);
}

function show(update) {
  if (update.from === revision) {
    revision = update.to;
    apply(update);
    setBadge('live');
  } else if (update.to > revision) {
    setBadge('behind');
    catchUp();
  }
}

let catching = null;

/** Fetches all missed changes in a single update; false if the server does not answer. */
function catchUp() {
  catching ??= fetchMissed().finally(() => {
    catching = null;
  });
  return catching;
}

async function fetchMissed() {
  try {
    const path = needed === 'jobs' ? 'live/jobs' : 'live/snapshot';
    const response = await fetch(`${path}?since=${revision}&of=${needed}`, { cache: 'no-store' });
    if (response.status === 401) leave(); // the session has ended: the browser goes to the sign-in page
    if (!response.ok) return false;
    const update = await response.json();
    if (update.boot !== boot) {
      leave();
      return false;
    }
    if (update.from === 0) revision = 0; // the server has no record of the page's revision, and sends everything
    if (update.sum) showSummary(update);
    if (update.from === revision) {
      revision = update.to;
      apply(update);
      recent.forEach(show);
    }
    return true;
  } catch {
    return false;
  }
}

function receive(update) {
  if (update.boot !== boot) {
    leave(); // the server was restarted, perhaps with another version
    return;
  }
  recent.push(update);
  if (recent.length > MAX_RECENT) recent.shift();
  if (update.sum) showSummary(update);
  if (apply) show(update);
  document.dispatchEvent(new CustomEvent('corelink:shown', { detail: update }));
}

function showSummary({ sum, limits }) {
  for (const [key, text] of Object.entries(sum)) {
    const figure = document.querySelector(`[data-figure="${key}"]`);
    if (!figure) continue;
    if (figure.textContent !== text) figure.textContent = text;
    const { dataset } = figure.closest('.figure, .count');
    if (dataset.zero && /^\d/.test(text)) dataset.zero = String(text === '0'); // no problem shall not catch the eye
  }
  const classOf = ({ dataset }) => (limits.includes(dataset.limit) ? 'holds' : 'over');
  const changed = [...strip.querySelectorAll('[data-limit]')].filter((item) => item.className !== classOf(item));
  if (changed.length > 0) steadily(() => changed.forEach((item) => { item.className = classOf(item); }));
}

// ---- messages ----

let turn = Promise.resolve();

/** Decompressing takes a moment, in which the next message may arrive. */
function onMessage(body, part) {
  const bytes = typeof body === 'string' ? Uint8Array.from(atob(body), (letter) => letter.charCodeAt(0)) : new Uint8Array(body);
  turn = turn
    .then(async () => {
      const update = JSON.parse(await inflate(bytes));
      if (part === needed) receive(update);
    })
    .catch((error) => console.error("Couldn't apply an update", error));
}

/** The text of deflated bytes. Not through a Response, which is aborted like a download when the user leaves the page. */
async function inflate(bytes) {
  const { readable, writable } = new DecompressionStream('deflate-raw');
  const writer = writable.getWriter();
  Promise.all([writer.write(bytes), writer.close()]).catch(() => {}); // then the reader fails too
  const reader = readable.getReader();
  const decoder = new TextDecoder();
  let text = '';
  for (;;) {
    const { done, value } = await reader.read();
    if (done) break;
    text += decoder.decode(value, { stream: true });
  }
  return text + decoder.decode();
}

// ---- connection ----

let lastMessageAt;

/** Opens a connection and returns when it has ended: true if the page needs another part now. */
function converse(transport) {
  const part = needed;
  return new Promise((resolve, reject) => {
    let subscription = null;
    let watchdog = null;
    let hasEnded = false;
    const end = () => {
      hasEnded = true;
      clearInterval(watchdog);
      subscription?.close();
      resolve(part !== needed);
    };
    connectAgain = end;
    const request = {
      url: `${new URL('live/push', document.baseURI).pathname}?of=${part}`,
      transport,
      reconnect: false,
      connectTimeout: CONNECT_TIMEOUT_MS,
      // Only answers to long polls contain several messages.
      trackMessageLength: transport === 'long-polling',
      enableProtocol: true,
    };
    const handlers = {
      message: (response) => {
        lastMessageAt = performance.now();
        onMessage(response.responseBody, part);
      },
      close: end,
      error: () => {},
    };
    window.atmosphere.subscribe(request, handlers).then((opened) => {
      subscription = opened;
      if (hasEnded) {
        opened.close();
        return;
      }
      badge.dataset.transport = transport;
      lastMessageAt = performance.now();
      let checkedAt = lastMessageAt;
      watchdog = setInterval(() => {
        // After the page itself was busy, messages can still be waiting behind this timer.
        const wasBusy = !document.hidden && performance.now() - checkedAt > LATE_MS;
        checkedAt = performance.now();
        const silence = wasBusy ? 0 : checkedAt - lastMessageAt;
        if (silence > OLD_MS) setBadge('lost');
        if (silence > SILENCE_MS) end();
      }, 1_000);
      // The next update of the jobs can be 3 s away.
      catchUp().then((isCurrent) => isCurrent && !hasEnded && part === 'jobs' && setBadge('live'));
    }, reject);
  });
}

async function connect() {
  const asked = new URLSearchParams(location.search).get('transport');
  const transports = TRANSPORTS.includes(asked) ? [asked] : TRANSPORTS;
  let failures = 0;
  for (;;) {
    let isForOtherPart = false;
    for (const transport of transports) {
      try {
        isForOtherPart = await converse(transport);
        failures = 0;
        break;
      } catch (error) {
        console.info(`Couldn't connect over ${transport}`, error);
      }
    }
    if (isForOtherPart) continue;
    await turn; // an update that is still being unpacked would make the page look live again
    do {
      setBadge('lost');
      const wait = RETRY_MS[Math.min(failures++, RETRY_MS.length - 1)];
      await new Promise((done) => setTimeout(done, wait * (0.5 + Math.random() / 2)));
    } while (!(await catchUp()));
    setBadge('behind');
  }
}

connect();

// The search of the cluster page, and what it finds. The address says everything that the page shows: each link, each word in
// the search box and each checkbox leads to an address, which is fetched, and its rows replace those shown. Only the server
// knows the language of the search, sorts, filters and counts.
//
// Nothing moves by itself: while somebody looks at a row, the rows keep their order, and only their values change.
//
// rows.js calls refresh() when rows are added or removed. The event "corelink:shown" reports an update; "corelink:rendered"
// reports that other rows are in place.

import { leave } from './badge.js';
import { ring } from './bell.js';
import { change } from './change.js';
import { stepOf } from './keys.js';
import { steadily } from './steady.js';
import { ask, correct, enter, fieldsIn, fill, focus, isPressed, isUsual, released } from './touch.js';

const CHOICE_KEY = 'corelink.choice.'; // + the view
const FILTERS_KEY = 'corelink.table.filters';
const TYPING_MS = 250;
const ORDER_MS = 10_000; // rows change places at most so often
const SOON_MS = 1_000; // after a quiet time
const STATE = ['q', 'sort', 'cols', 'page', 'size', 'trouble', 'open'];
const CHOICES = ['sort', 'cols', 'size'];
const CHANGED = ['views', 'buttons', 'count', 'switch', 'columns', 'reading', 'part'];

const section = document.getElementById('table');
const box = document.getElementById('q');

const part = () => document.getElementById('part');
const rows = (root = part()) => [...root.querySelectorAll('tr:has(> * > time[data-row])')];
const keyOf = (row) => row.querySelector('time[data-row]').dataset.row;
const linkOf = (row) => row.querySelector('.node-link');
const viewOf = (page) => page.querySelector('.views [aria-current="page"]').dataset.view;

/** Whether newer rows would take something away from the user: the row that is pointed at or reserved, or selected text. */
function isReading() {
  const selection = getSelection();
  const isTouch = matchMedia('(pointer: coarse)').matches;
  return isPressed()
    || section.querySelector('#part tbody tr:hover, dialog[open]') !== null
    || (!selection.isCollapsed && part().contains(selection.anchorNode))
    || (isTouch && part().getBoundingClientRect().top < 0);
}

// ---- rows in place ----

const marked = new Set();

function put(next, question) {
  for (const script of next.querySelectorAll('script')) script.remove();
  dress(next.getElementById('part'));
  // New rows do not change the search box: it may have text that was not sent yet.
  const ids = question.fields.has(box) ? [box.id, ...CHANGED] : CHANGED;
  steadily(() => {
    document.getElementById('dashboard').className = next.getElementById('dashboard').className;
    for (const id of ids) {
      const [present, fresh] = [document, next].map((page) => page.getElementById(id));
      if (present && fresh) change(present, fresh, question);
    }
  });
  document.dispatchEvent(new CustomEvent('corelink:rendered'));
}

/** What the server's markup cannot carry. */
function dress(root) {
  for (const link of root.querySelectorAll('.ui-datatable a.sort')) {
    if (link.dataset.direction !== 'none') link.closest('th').setAttribute('aria-sort', link.dataset.direction);
  }
  for (const filter of root.querySelectorAll('[data-mixed="true"]')) filter.readOnly = true;
  rows(root).forEach((row, index) => {
    // One stop for the tabulator; arrows go on from there.
    for (const link of row.querySelectorAll('a')) link.tabIndex = index === 0 ? 0 : -1;
    mark(row, marked.has(keyOf(row)));
  });
}

function mark(row, on) {
  row.classList.toggle('marked', on);
  if (on) row.setAttribute('aria-current', 'true');
  else row.removeAttribute('aria-current');
}

function toggleMark(row) {
  const key = keyOf(row);
  if (!marked.delete(key)) marked.add(key);
  mark(row, marked.has(key));
}

// ---- asking ----

let answered = Promise.resolve(); // the end of the last request by a person
let asking = null; // the newest request; answers to others are ignored, because the server closes a connection with many aborts
let wanted = null; // the last request by a person, until it is answered
let again = false;
let held = false; // newer rows wait until nobody looks at a row

async function fetched(address, how) {
  // What a person asks for keeps the session in use; automatic requests do not.
  const headers = how === 'refresh' ? {} : { 'X-CoreLink-Person': 'true' };
  const response = await fetch(new URL(address, document.baseURI), { cache: 'no-store', headers });
  const next = new DOMParser().parseFromString(await response.text(), 'text/html');
  if (!next.getElementById('part')) leave();
  return next;
}

const isBeingTyped = (field) => field === document.activeElement && !isUsual(field);

/** What a request by a person carries besides the text in the search box. A filter is asked for when somebody leaves it, or by Enter. */
const choices = (asked = null) => fieldsIn(section)
  .filter((field) => field.name === 'cols' || (field.dataset.filter && (field === asked || !isBeingTyped(field))));

/**
 * Shows what the address describes.
 *
 * @param how it enters the history: 'push', 'replace', or 'refresh' for the same address with newer rows
 */
async function show(address, how, question = ask([box, ...choices()])) {
  const mine = { address, how, question };
  asking = mine;
  if (how !== 'refresh') wanted = mine;
  section.setAttribute('aria-busy', String(how !== 'refresh'));
  try {
    const next = await fetched(address, how);
    await released();
    if (asking !== mine) return;
    if (how === 'refresh' && isReading()) {
      held = true;
    } else {
      take(next, mine);
    }
  } catch (error) {
    if (asking === mine) {
      console.info("Couldn't load the rows", error);
      if (how !== 'refresh') tell(section.dataset.lost);
    }
  } finally {
    if (asking === mine) {
      asking = null;
      section.setAttribute('aria-busy', 'false');
      if (again) refresh();
    }
  }
}

/** The same for a person, who may ask for more before the answer. */
function request(address, how, question) {
  answered = show(address, wanted?.how === 'push' ? 'push' : how, question);
}

function take(next, { how, question }) {
  held = false;
  const fault = next.getElementById('fault').textContent.trim();
  const { address } = next.getElementById('part').dataset;
  if (how !== 'refresh') {
    wanted = null;
    if (address !== (location.search || '?')) {
      history[how === 'push' ? 'pushState' : 'replaceState'](null, '', address === '?' ? location.pathname : address);
    }
  }
  if (!fault || how === 'refresh') put(next, question); // otherwise, the last valid rows stay
  if (how !== 'refresh') tell(fault);
  if (fault) correct(question);
  else if (how === 'push') remember();
}

function tell(fault) {
  const place = document.getElementById('fault');
  if (place.textContent !== fault) steadily(() => { place.textContent = fault; });
  box.setAttribute('aria-invalid', String(fault !== ''));
}

/** Newer rows for the same address, as soon as nobody looks at a row. An invalid search keeps the last valid rows. */
export async function refresh() {
  held = isReading();
  if (held) return;
  again = asking !== null;
  if (!again) await show(part().dataset.address, 'refresh', ask());
}

/** The first page of the last request, with these parameters changed. */
function changed(parameters) {
  const search = new URLSearchParams(wanted?.address ?? location.search);
  search.delete('page');
  search.set('view', viewOf(document));
  for (const [name, value] of Object.entries({ ...typed(), ...parameters })) {
    if (value === '') search.delete(name);
    else search.set(name, value);
  }
  return `?${search}`;
}

// ---- choices that this browser remembers for each view: order, columns, rows of a page ----

// A proxy can have several consoles below one name.
const PATH = new URL(import.meta.url).pathname.replace(/assets\/.*/, '');

/** A stored value of this console; before the first one, that of a release whose keys had no path. */
const stored = (key) => localStorage.getItem(PATH + key) ?? localStorage.getItem(key);
const store = (key, value) => localStorage.setItem(PATH + key, value);

function remember() {
  const search = new URLSearchParams(location.search);
  const choice = Object.fromEntries(CHOICES.filter((name) => search.has(name)).map((name) => [name, search.get(name)]));
  store(CHOICE_KEY + viewOf(document), JSON.stringify(choice));
}

/** An address that asks for nothing gets the last choices. */
function recall() {
  const search = new URLSearchParams(location.search);
  const choice = JSON.parse(stored(CHOICE_KEY + viewOf(document)) ?? '{}');
  const canSort = part().querySelector('.sort') !== null && !document.documentElement.classList.contains('kiosk');
  if (Object.keys(choice).length > 0 && canSort && !STATE.some((name) => search.has(name))) request(changed(choice), 'replace');
}

// ---- what a person does ----

let typing = null;

/** The text in the box, if nobody has asked for it yet. */
function typed() {
  if (typing === null) return {};
  clearTimeout(typing);
  typing = null;
  return { q: box.value };
}

/** The box keeps its text as it was typed: the answer does not write into it. */
function search(how) {
  typed();
  request(changed({ q: box.value }), how, ask(choices()));
}

function onInput(event) {
  if (event.target !== box) return;
  clearTimeout(typing);
  typing = setTimeout(search, TYPING_MS, 'replace');
}

function onChange(event) {
  const { filter } = event.target.dataset;
  if (filter) {
    const search = new URLSearchParams(changed({}));
    search.set(`f.${filter}`, event.target.value);
    request(`?${search}`, 'push', ask([box, ...choices(event.target)]));
  } else if (event.target.name === 'cols') {
    const chosen = [...section.querySelectorAll('[name="cols"]:checked')].map((choice) => choice.value);
    request(changed({ cols: ['node', ...chosen].join(',') }), 'push');
  }
}

const ACTIONS = {
  filters: () => showFilters(!section.classList.contains('with-filters')),
  'usual-columns': () => request(changed({ cols: '' }), 'push'),
  bell: async () => (await caughtUp()) && box.ariaInvalid !== 'true' && ring(),
};

/** Waits until the page shows what the person has typed or asked for. False if that failed. */
async function caughtUp() {
  if (typing !== null) search('replace');
  else if (wanted !== null && asking !== wanted) request(wanted.address, wanted.how, wanted.question);
  while (wanted !== null && asking === wanted) await answered;
  return wanted === null;
}

/** A link leads on from what the page shows, so it waits until that is what the person has asked for before. */
async function follow(link, isAlso = false) {
  if (await caughtUp()) request(isAlso && link.dataset.also ? link.dataset.also : link.getAttribute('href'), 'push');
}

/** Adds the text of the search box to the link of another view while its search is pending. */
function carry(link) {
  if (typing === null && wanted === null) return;
  const address = new URL(link.href);
  address.searchParams.set('q', box.value);
  link.href = address.href;
}

/** A free GPU's tile leads to its row's button, which the open node has. */
async function leadToReserve(tile, row) {
  const key = keyOf(row) + tile.dataset.gpu;
  const toggle = row.querySelector('.toggle');
  if (toggle.ariaExpanded !== 'true') await follow(toggle);
  await answered;
  const target = rows().find((each) => keyOf(each) === key);
  if (target) focus(target.querySelector('button') ?? linkOf(target));
}

function onClick(event) {
  const link = event.target.closest('a[data-table]');
  const action = event.target.closest('[data-action]')?.dataset.action;
  const row = event.target.closest('#part tbody tr');
  const view = event.target.closest('.views a');
  if (view) carry(view);
  if (link && event.button === 0 && !event.ctrlKey && !event.metaKey && !event.altKey) {
    event.preventDefault();
    follow(link, event.shiftKey);
  } else if (action) {
    ACTIONS[action]();
  } else if (event.target.matches('.tiles .free')) {
    leadToReserve(event.target, row);
  } else if (row && !event.target.closest('a, input, button') && getSelection().isCollapsed) {
    const toggle = row.querySelector('.toggle');
    if (toggle) follow(toggle);
    else if (linkOf(row) && row.closest('.gpus')) toggleMark(row);
  }
}

function showFilters(on) {
  section.classList.toggle('with-filters', on);
  section.querySelector('[data-action="filters"]')?.setAttribute('aria-pressed', String(on));
  store(FILTERS_KEY, on ? 'on' : 'off');
}

function onRowKey(event, row) {
  const all = rows().filter(linkOf);
  const next = stepOf(event.key, all.indexOf(row), all.length);
  if (event.key === ' ') {
    const toggle = row.querySelector('.toggle');
    if (toggle) toggle.click();
    else if (row.closest('.gpus')) toggleMark(row);
  } else if (next !== null) {
    const target = all[next];
    for (const link of row.querySelectorAll('a')) link.tabIndex = -1;
    for (const link of target.querySelectorAll('a')) link.tabIndex = 0;
    focus(linkOf(target));
  } else {
    return;
  }
  event.preventDefault();
}

function onEscape(event) {
  if (event.target.dataset?.filter) {
    fill(event.target, event.target.defaultValue);
  } else if (box.value !== '') {
    fill(box, '');
    search('push');
  } else {
    return;
  }
  event.preventDefault();
}

function onKey(event) {
  if (event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.target.closest?.('dialog')) return; // it has its own keys
  const writing = event.target.closest?.('input, select, textarea, [contenteditable]');
  const row = event.target.closest?.('#part tbody tr');
  if (event.key === '/' && !writing) {
    event.preventDefault();
    enter(box);
  } else if (event.key === 'Tab' && event.target.matches?.('[data-filter]')) {
    const filters = [...section.querySelectorAll('[data-filter]')];
    const next = filters[filters.indexOf(event.target) + (event.shiftKey ? -1 : 1)];
    if (!next) return;
    event.preventDefault();
    enter(next);
  } else if (event.key === 'Escape') {
    onEscape(event);
  } else if (event.key === 'ArrowDown' && event.target === box && rows().length > 0) {
    event.preventDefault();
    focus(linkOf(rows()[0]));
  } else if (row && linkOf(row) && event.target.closest('a')) {
    onRowKey(event, row);
  }
}

function onSubmit(event) {
  event.preventDefault();
  search('push');
}

/** The skip link leads to the first row instead of the whole content. */
function onSkip(event) {
  const first = rows()[0];
  if (!first) return;
  event.preventDefault();
  focus(linkOf(first));
}

// ---- what comes by push ----

let ordering = null;
let orderedAt = -Infinity;

/** Sorts and filters again a while after a change in a column on which that depends. */
function onShown(event) {
  if (wanted !== null && asking === null) {
    show(wanted.address, wanted.how, wanted.question); // the server answers again
    return;
  }
  const deciding = (part().dataset.deciding ?? '').split(' ').filter((column) => column !== '');
  const isOutdated = viewOf(document) === 'nodes' && Object.values(event.detail.nodes).some((node) => 'severity' in node || 'access' in node || 'outline' in node);
  if (!isOutdated && !deciding.includes('seen') && !isAnyIn(deciding, event.detail)) return;
  ordering ??= setTimeout(() => {
    ordering = null;
    orderedAt = performance.now();
    refresh();
  }, Math.max(SOON_MS, orderedAt + ORDER_MS - performance.now()) + SOON_MS * Math.random()); // pages do not all ask at once
}

function isAnyIn(columns, update) {
  return Object.values(update.nodes).some((node) =>
    [node.cells, node.row, ...Object.values(node.gpus ?? {})].some((cells) => cells && columns.some((column) => column in cells)),
  );
}

let reserved = null; // the last reservation, until the rows of the server have it

/** Shows a reservation in its row before the node publishes it. */
function showReserved() {
  const button = reserved && part().querySelector(`[data-gpus][data-reserve="${CSS.escape(reserved.node)}"]`);
  const isOffered = button?.dataset.gpus.split(',').includes(reserved.gpus[0]);
  if (isOffered) {
    if (reserved.state === 'done') button.textContent = button.dataset.done;
    button.disabled = reserved.state !== 'refused';
  }
  if (!isOffered || reserved.state === 'refused') reserved = null;
}

function onReserved({ detail }) {
  reserved = detail;
  showReserved();
}

window.corelinkRefresh = refresh;
section.addEventListener('input', onInput);
section.addEventListener('change', onChange);
section.addEventListener('click', onClick);
section.addEventListener('submit', onSubmit);
section.addEventListener('pointerleave', () => held && refresh());
document.querySelector('.skip').addEventListener('click', onSkip);
document.addEventListener('keydown', onKey);
document.addEventListener('corelink:shown', onShown);
document.addEventListener('corelink:reserved', onReserved);
document.addEventListener('corelink:rendered', showReserved);
addEventListener('popstate', () => {
  typed();
  wanted = null;
  request(location.search || '?', 'replace');
});
section.classList.add('with-script');
if (stored(FILTERS_KEY) === 'on') showFilters(true);
dress(part());
recall();

// Shows updates in the rows of nodes and GPUs, and asks for other rows when some are added or removed.

import { partsOf, write } from './cell.js';
import { follow, onLoaded } from './live.js';
import { refresh } from './table.js';
import { HOT, showTiles } from './tiles.js';

const SPREAD_MS = [200, 800]; // pages that show the same cluster do not all ask at once
const STATES = ['online', 'suspect', 'down', 'stale', 'left'];
const LEVELS = ['bad', 'warn', 'old'];

// id -> { heardAt, rows: [{ gpu: '' for the row of the node, element, cells: column -> place, tiles, times }] }
let nodes = new Map();

function readRows() {
  const now = performance.now();
  nodes = new Map();
  for (const time of document.querySelectorAll('time[data-row]')) {
    const { row: key, seen } = time.dataset;
    const slash = key.lastIndexOf('/');
    const id = key.slice(0, slash);
    if (!nodes.has(id)) nodes.set(id, { heardAt: now - Number(seen), rows: [] });
    const element = time.closest('.node-header, tr');
    const cells = new Map([...element.querySelectorAll('[data-cell]')].map((span) => [span.dataset.cell, placeOf(element, span)]));
    const tiles = element.querySelector('.tiles');
    const times = [...element.querySelectorAll('time:not([hidden])')];
    nodes.get(id).rows.push({ gpu: key.slice(slash + 1), element, cells, tiles, times });
  }
}

// ---- changes ----

function placeOf(row, span) {
  const bar = row.querySelector(`[data-bar="${span.dataset.cell}"]`);
  return { span, bar, isShortened: 'short' in span.dataset, text: span.textContent, hint: span.title, length: bar && !bar.classList.contains('none') ? bar.value : null };
}

/** A place remembers what it shows, because asking the document costs more than changing it. */
function showCell(place, { text, bar, hint }) {
  if (place.text !== text) {
    write(place.span, text);
    place.text = text;
    if (place.isShortened) delete place.span.dataset.short; // it was made of the old name
  }
  if (place.hint !== hint) {
    place.span.title = hint;
    place.hint = hint;
  }
  if (place.bar && place.length !== bar) {
    place.bar.setAttribute('value', bar ?? 0);
    if ((bar === null) !== (place.length === null)) place.bar.classList.toggle('none', bar === null);
    place.length = bar;
  }
}

function showCells(row, cells) {
  for (const [column, cell] of Object.entries(cells)) {
    const place = row.cells.get(column);
    if (place) showCell(place, partsOf(cell));
  }
  if (cells.trouble && row.tiles && row.cells.get('trouble')?.text) row.element.closest('.no-alerts')?.classList.remove('no-alerts');
  if (cells.status !== undefined) row.element.classList.toggle('free', cells.status === 'free');
  if (cells.level !== undefined) showLevel(row, cells.level);
}

/** How bad the problem of the row is; empty for none. */
function showLevel(row, level) {
  row.element.classList.remove(...LEVELS);
  if (level !== '') row.element.classList.add(level);
}

function showState(row, [state]) {
  row.element.classList.remove(...STATES.map((each) => `is-${each}`));
  row.element.classList.add(`is-${state}`);
}

function showChange(row, state, cells = {}) {
  if (state) showState(row, state);
  showCells(row, cells);
  if (row.tiles && cells.util !== undefined) {
    showTiles(row.tiles, cells.util);
    row.element.classList.toggle('heat', cells.util.includes(HOT));
  }
}

function apply(update) {
  const now = performance.now();
  for (const [id, change] of Object.entries(update.nodes)) {
    const node = nodes.get(id);
    if (!node) continue;
    node.heardAt = now - change.seen * 1_000;
    for (const row of node.rows) {
      showChange(row, change.is, row.gpu === '' ? change.row : { ...change.cells, ...change.gpus?.[row.gpu] });
    }
  }
  showAges();
  if (update.rows) refreshSoon();
}

let refreshing = null;

/** One refresh for several changes within a short time. */
function refreshSoon() {
  const [least, most] = SPREAD_MS;
  refreshing ??= setTimeout(() => {
    refreshing = null;
    refresh();
  }, least + Math.random() * (most - least));
}

/** As Quantity.age. */
function ageOf(seconds) {
  if (seconds < 120) return `${seconds} s`;
  if (seconds < 7_200) return `${Math.floor(seconds / 60)} min`;
  return seconds < 172_800 ? `${Math.floor(seconds / 3_600)} h` : `${Math.floor(seconds / 86_400)} d`;
}

function showAges() {
  const now = performance.now();
  for (const { heardAt, rows } of nodes.values()) {
    const text = ageOf(Math.floor((now - heardAt) / 1_000));
    for (const time of rows.flatMap(({ times }) => times)) {
      if (time.textContent !== text) time.textContent = text;
    }
  }
}

const revisionOfPage = () => Number(document.getElementById('part').dataset.revision);

readRows();
setInterval(showAges, 1_000);
document.addEventListener('corelink:rendered', () => {
  readRows();
  onLoaded(revisionOfPage());
});
follow(apply, revisionOfPage());

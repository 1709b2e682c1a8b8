// The rows of the GPUs of a node: a strip of the period that shows one metric as colours, and a large plot in the details.
//
// Blue is the value, amber is hot, red is a GPU without readings while its node had some. While a person points at a moment, the rows
// show its values instead of the newest.

import { MINUTES, Plot, plots, textOf } from './plot.js';
import { colour, runs } from './plot-marks.js';
import { clock, day } from './time.js';
import { isKnown, moveMoment, pointAt, pointAway, timeline, zoom } from './timeline.js';
import { fill, focus } from './touch.js';

const LOST_SECONDS = 60; // a single missing reading is no fault
const COOL_CELSIUS = 30;
const LEAST_SHADE = 0.25; // a GPU that works a little differs from an idle one
const DRAG_PIXELS = 4;
const AXIS_PIXELS = 90;
const LABEL_PIXELS = 48;

const table = document.querySelector('.gpu-table');
const choice = document.getElementById('metric');
const line = document.getElementById('moment');
const range = document.getElementById('moment-range');
const axis = document.getElementById('time-axis');

/** Returns the metric of a row. The user chooses the metric of the GPUs; CPU and RAM have a fixed metric. */
function metricOf(body) {
  return 'gpu' in body.dataset ? choice.querySelector(':checked').dataset : body.dataset;
}

/** The columns of the history that belong to a row. */
function sourceOf(body) {
  const { history } = timeline;
  if (!('gpu' in body.dataset)) return history;
  return history.gpus.find(({ index }) => String(index) === body.dataset.gpu);
}

/** The newest reading of a row as a number in the unit of its plot; NaN if it has none. */
function valueNow(body) {
  const key = 'gpu' in body.dataset ? choice.querySelector(':checked').value : '';
  const cell = body.querySelector(`[data-value${key && `="${key}"`}]`);
  return Number.parseFloat(newest?.get(cell) ?? cell?.textContent);
}

/** As sourceOf, but the last step has the value of now: it stands beside the plot, and can be far from the mean of its minute. */
function sourceUntilNow(body) {
  const source = sourceOf(body);
  const { plot, scale } = metricOf(body);
  const { times, history } = timeline;
  const isPast = Date.now() / 1_000 - times.at(-1) > 2 * history.stepSeconds + LOST_SECONDS;
  const now = valueNow(body) * scale;
  if (!source?.[plot] || isPast || Number.isNaN(now)) return source;
  const maxima = source[`${plot}Max`];
  return {
    ...source,
    [plot]: source[plot].with(-1, now),
    ...(maxima && { [`${plot}Max`]: maxima.with(-1, Math.max(now, maxima.at(-1) ?? 0)) }),
  };
}

// ---- strips ----

/** Runs of steps in which a GPU had no readings although its node had some. */
function lostRuns(body, source) {
  const columns = Object.values(source ?? {}).filter(Array.isArray);
  const isEmpty = (i) => !columns.some((values) => isKnown(values[i]));
  const isGap = (i) => timeline.gaps.some(([first, last]) => i >= first && i <= last);
  const count = timeline.times.length;
  const first = timeline.times.findIndex((_, i) => !isEmpty(i));
  if (first < 0 && !body.classList.contains('is-lost')) return [];
  const least = LOST_SECONDS / timeline.history.stepSeconds;
  return runs(count, (i) => i > first && isEmpty(i) && !isGap(i)).filter(([from, to]) => to - from + 1 >= least);
}

function drawStrip(body) {
  const canvas = body.querySelector('canvas');
  const { plot, scale, max, unit } = metricOf(body);
  const least = unit === '°C' ? COOL_CELSIUS : 0;
  const source = sourceOf(body);
  const count = timeline.times.length;
  canvas.width = canvas.clientWidth * devicePixelRatio;
  canvas.height = 1;
  const context = canvas.getContext('2d');
  // Read once: a strip has hundreds of steps.
  const colours = Object.fromEntries(['--raised', '--busy', '--hot', '--bad'].map((name) => [name, colour(name)]));
  const fill = (name, shade, first, last = first) => {
    const left = Math.round((first * canvas.width) / count);
    context.fillStyle = colours[name];
    context.globalAlpha = shade;
    context.fillRect(left, 0, Math.max(1, Math.round(((last + 1) * canvas.width) / count) - left), 1);
  };
  (source?.[plot] ?? []).forEach((value, i) => {
    if (!isKnown(value)) return;
    const share = Math.min(1, (value / scale - least) / (max - least));
    fill('--raised', 1, i);
    if (share > 0.01) fill('--busy', LEAST_SHADE + (1 - LEAST_SHADE) * share, i);
  });
  if (!('gpu' in body.dataset)) return;
  const heat = source?.temperatureCelsiusMax ?? source?.temperatureCelsius ?? [];
  runs(count, (i) => isKnown(heat[i]) && heat[i] >= Number(body.dataset.hot)).forEach((run) => fill('--hot', 1, ...run));
  lostRuns(body, source).forEach((run) => fill('--bad', 0.6, ...run));
}

/** Times below the strips, as many as there is room for. */
function drawAxis() {
  const { times } = timeline;
  const length = (times.at(-1) - times[0]) / 60;
  const step = MINUTES.find((minutes) => length / minutes <= axis.clientWidth / AXIS_PIXELS) ?? MINUTES.at(-1);
  const offset = new Date(times[0] * 1_000).getTimezoneOffset();
  const first = Math.ceil((times[0] / 60 - offset) / step) * step + offset;
  const labels = [];
  const end = times.at(-1) / 60 - (length * LABEL_PIXELS) / axis.clientWidth;
  for (let minute = first; minute < end; minute += step) {
    const time = new Date(minute * 60_000);
    const isDay = step >= 1_440 || (time.getHours() === 0 && time.getMinutes() === 0);
    const label = Object.assign(document.createElement('span'), { textContent: isDay ? day(time) : clock(time) });
    label.style.left = `${(100 * (minute - times[0] / 60)) / length}%`;
    labels.push(label);
  }
  axis.replaceChildren(...labels);
}

function draw() {
  if (timeline.times.length === 0) return;
  for (const body of table.tBodies) drawStrip(body);
  drawAxis();
}

// ---- the values of a moment ----

let newest = null; // texts of the cells while they show a moment

function showValues() {
  const { step } = timeline;
  if (newest !== null) newest.forEach((text, cell) => { cell.textContent = text; });
  newest = null;
  table.classList.toggle('at-moment', step !== null);
  // node.js does not touch the table meanwhile.
  if (step === null) delete table.dataset.kept;
  else {
    table.dataset.kept = 'true';
    newest = new Map();
    for (const body of table.tBodies) showValuesOf(body, sourceOf(body), step);
  }
}

function showValuesOf(body, source, step) {
  for (const cell of body.querySelectorAll('[data-value]')) {
    const metric = choice.querySelector(`[value="${cell.dataset.value}"]`) ?? body;
    newest.set(cell, cell.textContent);
    cell.textContent = textOf(metric.dataset, source?.[metric.dataset.plot]?.[step]);
  }
}

/** Moves an element over the strips, from step first to step last. */
function place(element, first, last) {
  const strip = table.querySelector('canvas').getBoundingClientRect();
  const left = strip.left - table.parentElement.getBoundingClientRect().left;
  const width = strip.width / timeline.times.length;
  element.style.left = `${left + first * width}px`;
  element.style.width = `${(last - first + 1) * width}px`;
  element.hidden = false;
}

function showMoment() {
  showValues();
  line.hidden = timeline.step === null;
  if (timeline.step !== null) place(line, timeline.step, timeline.step);
}

// ---- pointer ----

let pressed = null; // step at which the pointer went down

function stepAt(event) {
  const strip = table.querySelector('canvas').getBoundingClientRect();
  const step = Math.floor(((event.clientX - strip.left) / strip.width) * timeline.times.length);
  return Math.min(timeline.times.length - 1, Math.max(0, step));
}

function onMove(event) {
  if (timeline.times.length === 0) return;
  if (pressed !== null) {
    const step = stepAt(event);
    place(range, Math.min(pressed, step), Math.max(pressed, step));
  } else if (event.target.closest('.strip')) pointAt(stepAt(event));
}

function onRelease(event) {
  if (pressed === null) return;
  const [first, last] = [pressed, stepAt(event)].sort((one, other) => one - other);
  const { times, history } = timeline;
  const isDrag = range.offsetWidth > DRAG_PIXELS && last > first && !range.hidden;
  pressed = null;
  range.hidden = true;
  if (!isDrag) return;
  // The click that follows opens nothing.
  window.addEventListener('click', (click) => click.stopPropagation(), { capture: true, once: true });
  zoom(times[first], times[last] + history.stepSeconds);
}

// ---- details ----

function address(change) {
  const next = new URL(location.href);
  change(next.searchParams);
  window.history.replaceState(null, '', next);
}

function openPlot(body) {
  const figure = body.querySelector('figure');
  const metric = metricOf(body);
  Object.assign(figure.dataset, metric);
  figure.querySelector('strong').textContent = metric.label;
  if (timeline.times.length > 0) plots.add(new Plot(figure, () => sourceUntilNow(body)));
}

function closePlot(body) {
  const plot = [...plots].find(({ figure }) => body.contains(figure));
  plot?.close();
  plots.delete(plot);
}

function toggle(body) {
  const details = body.querySelector('.gpu-details');
  details.hidden = !details.hidden;
  body.querySelector('button').setAttribute('aria-expanded', String(!details.hidden));
  if (details.hidden) closePlot(body);
  else openPlot(body);
  const open = [...table.querySelectorAll('[data-gpu]:has(.gpu-details:not([hidden]))')].at(-1)?.dataset.gpu;
  address((query) => (open === undefined ? query.delete('gpu') : query.set('gpu', open)));
}

/** Rows with a plot. */
function openBodies() {
  return [...table.tBodies].filter((body) => !body.querySelector('.gpu-details').hidden);
}

// ---- keyboard ----

const ROWS = { ArrowUp: -1, ArrowDown: 1 };
const MOMENTS = { ArrowLeft: -1, ArrowRight: 1, Home: -Infinity, End: Infinity };
const buttons = () => [...table.querySelectorAll('.gpu-row th button')];

/** Up and down move the focus to another row, left and right choose another moment. */
function onKey(event) {
  const place = buttons().indexOf(event.target);
  if (place < 0 || event.ctrlKey || event.metaKey || event.altKey) return;
  if (event.key in ROWS) focus(buttons()[place + ROWS[event.key]]);
  else if (event.key in MOMENTS) moveMoment(MOMENTS[event.key]);
  else return;
  event.preventDefault();
}

/** The skip link leads to the first row instead of the whole content. */
function onSkip(event) {
  event.preventDefault();
  focus(buttons()[0]);
}

// ---- reservations ----

/** Shows a reservation while its node has not answered. The next refresh of the page shows the result. */
function markReserved({ gpus, state, text }) {
  for (const gpu of gpus) {
    const cell = table.querySelector(`[data-gpu="${gpu}"] .use`);
    cell?.querySelector('.sending')?.remove();
    if (cell && state === 'sending') {
      const mark = `⚑ ${text} · ${document.getElementById('reserve').dataset.sending}`;
      cell.append(Object.assign(document.createElement('span'), { className: 'reserved sending', textContent: mark }));
    }
  }
}

// ---- when ----

table.addEventListener('click', (event) => {
  const row = event.target.closest('.gpu-row');
  // A person who selects text does not want to open anything.
  if (row !== null && !event.target.closest('a, form, [data-reserve]') && getSelection().isCollapsed) toggle(row.parentElement);
});
choice.addEventListener('change', ({ target }) => {
  address((query) => query.set('metric', target.value));
  draw();
  openBodies().forEach((body) => {
    closePlot(body);
    openPlot(body);
  });
});
table.addEventListener('keydown', onKey);
document.querySelector('.skip').addEventListener('click', onSkip);
table.addEventListener('pointermove', onMove);
table.addEventListener('pointerdown', (event) => {
  if (event.button !== 0 || event.pointerType === 'touch' || !event.target.closest('.strip')) return;
  event.preventDefault(); // selects no text
  pressed = stepAt(event);
});
window.addEventListener('pointerup', onRelease);
table.addEventListener('pointerleave', pointAway);
document.addEventListener('corelink:history', () => {
  draw();
  openBodies().filter((body) => ![...plots].some(({ figure }) => body.contains(figure))).forEach(openPlot);
});
document.addEventListener('corelink:moment', showMoment);
document.addEventListener('corelink:fresh', () => {
  draw();
  plots.forEach((plot) => plot.update());
});
document.addEventListener('corelink:reserved', ({ detail }) => markReserved(detail));
new ResizeObserver(draw).observe(table);
new MutationObserver(draw).observe(document.documentElement, { attributeFilter: ['data-theme'] });

const query = new URLSearchParams(location.search);
const metrics = [...choice.querySelectorAll('input')];
const metric = metrics.find(({ value }) => value === query.get('metric')) ?? metrics[0];
if (metric) fill(metric, true);
const open = table.querySelector(`[data-gpu="${CSS.escape(query.get('gpu') ?? '')}"]`);
if (open !== null) toggle(open);

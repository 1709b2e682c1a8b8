// The readings of the period that the page shows, and the moment that a person points at. Strips and plots show the same one.
// Events of the document: corelink:history after new readings, corelink:moment after another moment.

import { address, bounds, pauseOf, timeText, watchPeriod } from './period.js';
import { runs } from './plot-marks.js';
import { steadily } from './steady.js';
import { clock, moment } from './time.js';
import { fill, released } from './touch.js';

const MINUTE_SECONDS = 60;
const SLIDER_STEPS = 60;

const section = document.getElementById('history');
const texts = section.dataset;
const note = section.querySelector('[data-history-note]');
const time = section.querySelector('[data-history-time]');
const slider = section.querySelector('[data-history-slider]');

/** The readings as the API sends them, the second of each step, runs of steps without a value, and the step of the moment: null for now. */
export const timeline = { history: null, times: [], gaps: [], step: null };

let kept = Date.parse(new URLSearchParams(location.search).get('at')) / 1_000; // the moment that the slider or the address has chosen
let writing = null;

export function isKnown(value) {
  return value !== null && value !== undefined;
}

function seriesOf({ gpus, ...own }) {
  return [own, ...gpus].flatMap(Object.values).filter(Array.isArray);
}

/** Returns the part of a history from index first to index end. */
function slice(history, first, end) {
  const part = (source) =>
    Object.fromEntries(Object.entries(source).map(([name, values]) => [name, Array.isArray(values) ? values.slice(first, end) : values]));
  return { ...part(history), gpus: history.gpus.map(part) };
}

/** Takes a history without the steps outside of the period. */
function take(answer) {
  const all = seriesOf(answer);
  const { stepSeconds } = answer;
  const count = Math.max(0, ...all.map((values) => values.length));
  const last = Date.parse(answer.end) / 1_000;
  const times = Array.from({ length: count }, (_, i) => last - (count - 1 - i) * stepSeconds);
  const isEmpty = (i) => !all.some((values) => isKnown(values[i]));
  const { start, end } = bounds();
  // The minute that has begun is not stored yet.
  const isPending = stepSeconds >= MINUTE_SECONDS && count > 1 && isEmpty(count - 1);
  const first = Math.max(0, times.findIndex((at) => at >= start - stepSeconds));
  const stop = Math.min(count - isPending, times.findLastIndex((at) => at <= end) + 1);
  timeline.history = slice(answer, first, stop);
  timeline.times = times.slice(first, stop);
  timeline.gaps = runs(timeline.times.length, (i) => isEmpty(first + i));
}

/** The same time on a console that ran in one of the gaps, if there is one. */
function elsewhere() {
  const { times, gaps, history } = timeline;
  const { other, otherHost, otherSince } = texts;
  if (!other || !gaps.some(([, last]) => times[last] > Number(otherSince))) return [];
  const there = new URL(location.href);
  there.hostname = otherHost.includes(':') ? `[${otherHost}]` : otherHost;
  there.searchParams.set('from', timeText(times[0]));
  there.searchParams.set('to', timeText(times.at(-1) + history.stepSeconds));
  const text = texts.elsewhere.replace('{0}', other);
  return [' ', Object.assign(document.createElement('a'), { href: there.href, textContent: text })];
}

function show(answer) {
  const at = timeline.times[timeline.step] ?? kept;
  take(answer);
  const { history, times, gaps } = timeline;
  const isEmpty = times.length === 0 || (gaps[0]?.[0] === 0 && gaps[0][1] === times.length - 1);
  section.classList.toggle('is-empty', isEmpty);
  if (isEmpty) note.textContent = texts.none;
  // The first samples come some seconds after the server's first start.
  else note.replaceChildren(...(gaps.some(([first]) => times[first] > Number(texts.start) + MINUTE_SECONDS) ? [texts.gaps, ...elsewhere()] : []));
  slider.max = Math.max(0, times.length - 1);
  if (!isEmpty) Object.assign(slider.dataset, { from: timeText(times[0]), to: timeText(times.at(-1) + history.stepSeconds) });
  document.dispatchEvent(new CustomEvent('corelink:history', { detail: history }));
  pointAt(stepAt(at));
}

/** The step of a time; null if the period does not have it. */
function stepAt(seconds) {
  const step = timeline.times.findIndex((time) => time >= seconds);
  return step < 0 || seconds < timeline.times[0] - timeline.history.stepSeconds ? null : step;
}

/** The pointer has left: shows the chosen moment again, or else the newest values. */
export function pointAway() {
  pointAt(stepAt(kept));
}

/** The moment is in the address of the page, so that it can be shared; not with each movement of the pointer. */
function writeAddress(at) {
  clearTimeout(writing);
  writing = setTimeout(() => {
    const address = new URL(location.href);
    if (at === null) address.searchParams.delete('at');
    else address.searchParams.set('at', new Date(at * 1_000).toISOString().replace('.000', ''));
    window.history.replaceState(null, '', address);
  }, 200);
}

/** Shows the values of a step; null stands for now. */
export function pointAt(step) {
  timeline.step = step;
  const { history, times } = timeline;
  const at = times[step ?? times.length - 1];
  const hasSeconds = history.stepSeconds < MINUTE_SECONDS;
  time.textContent = step === null ? '' : hasSeconds ? clock(new Date(at * 1_000), true) : moment(new Date(at * 1_000));
  fill(slider, step ?? slider.max);
  slider.setAttribute('aria-valuetext', time.textContent || texts.now);
  writeAddress(step === null ? null : at);
  document.dispatchEvent(new CustomEvent('corelink:moment'));
}

/** Loads the readings of the period and shows them; milliseconds until there is something new. */
export async function showHistory() {
  const asked = address();
  try {
    // The browser asks with the tag of what it has: nothing is sent where nothing is new.
    const response = await fetch(asked, { cache: 'no-cache' });
    if (!response.ok) throw new Error(`status ${response.status}`);
    const answer = await response.json();
    await released();
    // The user may have chosen another period in the meantime.
    if (asked === address()) steadily(() => show(answer));
  } catch (error) {
    console.info("Couldn't load the history", error);
    steadily(() => { note.textContent = texts.lost; });
  }
  return pauseOf(timeline.history?.stepSeconds ?? 10);
}

/** Shows the time from one second to another. */
export const zoom = watchPeriod(showHistory);

/** Moves the chosen moment by a small part of the period, or by Infinity to its end. */
export function moveMoment(direction) {
  const step = Number(slider.value) + direction * Math.ceil(slider.max / SLIDER_STEPS);
  fill(slider, Math.max(0, Math.min(slider.max, step)));
  slider.dispatchEvent(new Event('input'));
}

slider.addEventListener('input', () => {
  kept = slider.value === slider.max ? NaN : timeline.times[slider.value];
  pointAway();
});

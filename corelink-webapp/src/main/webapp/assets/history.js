// Keeps the plots of the cluster or of a single node up to date. If the page offers a choice of GPU metrics, each GPU gets a plot.

import { Plot, plots } from './plot.js';
import { repeat } from './repeat.js';
import { showHistory, timeline } from './timeline.js';
import { fill } from './touch.js';

const section = document.getElementById('history');
const metrics = [...section.querySelectorAll('#metric input')];
const own = [...section.querySelectorAll('figure')];
const template = own[0].cloneNode(true);
let gpuPlots = new Map(); // by index

function showGpu(index) {
  const metric = metrics.find(({ checked }) => checked).dataset;
  const figure = template.cloneNode(true);
  Object.assign(figure.dataset, metric, { gpu: index });
  figure.querySelector('strong').textContent = `${section.dataset.gpuLabel} ${index}`;
  own[0].before(figure);
  const plot = new Plot(figure, () => timeline.history.gpus.find((gpu) => gpu.index === index));
  gpuPlots.set(index, plot);
  plots.add(plot);
}

function draw() {
  if (timeline.times.length === 0) return;
  if (plots.size === 0) own.forEach((figure) => plots.add(new Plot(figure, () => timeline.history)));
  if (metrics.length > 0) timeline.history.gpus.filter(({ index }) => !gpuPlots.has(index)).forEach(({ index }) => showGpu(index));
  plots.forEach((plot) => plot.resize());
}

function onMetric({ target }) {
  const address = new URL(location.href);
  address.searchParams.set('metric', target.value);
  window.history.replaceState(null, '', address);
  for (const plot of gpuPlots.values()) {
    plots.delete(plot);
    plot.close();
    plot.figure.remove();
  }
  gpuPlots = new Map();
  draw();
}

const asked = new URLSearchParams(location.search).get('metric');
if (metrics.length > 0) fill(metrics.find(({ value }) => value === asked) ?? metrics[0], true);
metrics.forEach((metric) => metric.addEventListener('change', onMetric));
document.addEventListener('corelink:history', draw);
repeat(showHistory);

// The page of a node: fresh values, and the history of its GPUs.

import { refresh } from './fresh.js';
import './gpu-rows.js';
import { repeat } from './repeat.js';
import { showHistory } from './timeline.js';

document.addEventListener('corelink:reserved', ({ detail }) => {
  if (detail.state !== 'sending') refresh();
});
repeat(showHistory);

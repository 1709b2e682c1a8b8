// Makes the rows of the Jobs tab one tab stop. Tab reaches the links and buttons of one row, and the arrow keys choose that row.

import { stepOf } from './keys.js';
import { focus } from './touch.js';

const part = document.getElementById('part');
const rows = () => [...part.querySelectorAll('tbody tr:has(.job-link)')];

let current = null;

/** Call it after the rows have changed. */
export function keepTabStop() {
  const all = rows();
  if (!all.includes(current)) [current] = all;
  for (const row of all) {
    for (const control of row.querySelectorAll('a, button')) control.tabIndex = row === current ? 0 : -1;
  }
}

part.addEventListener('focusin', ({ target }) => {
  current = target.closest('tbody tr') ?? current;
  keepTabStop();
});

part.addEventListener('keydown', (event) => {
  const all = rows();
  const index = all.indexOf(event.target.closest('tr'));
  const next = index < 0 || event.ctrlKey || event.metaKey || event.altKey ? null : stepOf(event.key, index, all.length);
  if (next === null) return;
  event.preventDefault();
  focus(all[next].querySelector('.job-link'));
});

// Rows that are copied can be pasted into a sheet: a line for each row, and a tab between cells. Tiles are separated by spaces.

const HIDDEN = '[hidden], .visually-hidden, svg, input, button';

function textOf(cell) {
  const copy = cell.cloneNode(true);
  for (const part of copy.querySelectorAll(HIDDEN)) part.remove();
  for (const tile of copy.querySelectorAll('.tiles i')) tile.append(' ');
  return copy.textContent.replace(/\s+/g, ' ').trim();
}

const isShown = (cell) => getComputedStyle(cell).display !== 'none';

document.addEventListener('copy', (event) => {
  const selection = getSelection();
  if (selection.isCollapsed) return;
  const rows = [...document.querySelectorAll('#part tr:not(:has(table))')].filter((row) => selection.containsNode(row, true));
  if (rows.length < 2) return; // a part of a text
  event.clipboardData.setData('text/plain', rows.map((row) => [...row.cells].filter(isShown).map(textOf).join('\t')).join('\n'));
  event.preventDefault();
});

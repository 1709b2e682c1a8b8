// Answers the search on every page with links to places: the dialog #finder of the page.

const PAUSE_MS = 120;

const dialog = document.getElementById('finder');
const [box, list] = dialog.children;
const root = new URL(dialog.dataset.source, location.href);

let chosen = 0; // place in the list
let timer = 0;
let asked = 0; // number of the newest question
let answered = null; // the text whose places the list has

const element = (name, properties, ...children) => {
  const made = Object.assign(document.createElement(name), properties);
  made.append(...children);
  return made;
};

function choose(place) {
  const options = [...list.querySelectorAll('[role="option"]')];
  if (options.length === 0) return;
  chosen = (place + options.length) % options.length;
  options.forEach((option, index) => { option.ariaSelected = String(index === chosen); });
  box.setAttribute('aria-activedescendant', options[chosen].id);
}

/** Opens the chosen place. The list can still be that of a former text. */
async function follow() {
  const text = box.value;
  clearTimeout(timer);
  if (answered !== text) await find();
  if (dialog.open && answered === text && box.value === text) list.querySelector('[aria-selected="true"] a')?.click();
}

function onKey(event) {
  const step = { ArrowDown: 1, ArrowUp: -1 }[event.key];
  if (step) choose(chosen + step);
  else if (event.key === 'Enter') follow();
  else return;
  event.preventDefault();
}

function show(found) {
  let group = '';
  list.replaceChildren(...found.flatMap((place, index) => {
    const link = element('a', { href: new URL(place.address, root).href, tabIndex: -1 }, element('strong', { textContent: place.name }));
    if (place.text) link.append(element('span', { textContent: place.text }));
    const option = element('li', { id: `found-${index}`, role: 'option' }, link);
    const isNew = place.group !== group;
    group = place.group;
    return isNew ? [element('li', { className: 'group', role: 'presentation', textContent: group }), option] : [option];
  }));
  choose(0);
}

/** Shows the places for what is in the box. */
export async function find() {
  const mine = ++asked;
  const text = box.value;
  const response = await fetch(new URL(`find?q=${encodeURIComponent(text)}`, root)).catch(() => null);
  // The page that a signed-out person gets instead is no JSON.
  const isAnswer = response?.ok && response.headers.get('Content-Type')?.startsWith('application/json');
  const answer = isAnswer ? await response.json() : null;
  if (mine !== asked) return;
  answered = text;
  if (answer) show(answer.found);
  else list.replaceChildren(element('li', { className: 'group', textContent: dialog.dataset.failed }));
}

document.head.append(element('link', { rel: 'stylesheet', href: new URL('find.css', import.meta.url).href }));
box.addEventListener('input', () => {
  clearTimeout(timer);
  timer = setTimeout(find, PAUSE_MS);
});
box.addEventListener('keydown', onKey);
dialog.addEventListener('click', ({ target }) => target === dialog && dialog.close());

// A page that has to load again has the text again that was typed into it, also after a sign-in in between, and the focus.

import { fieldsIn, fill, focus, isTouched, isUsual, send } from './touch.js';

const keyOf = (path) => `drafts ${path}`;
const KINDS = 'select, textarea, input:not([type="password"], [type="checkbox"], [type="radio"], [type="range"])';

const fields = () => fieldsIn(document).filter((field) => field.matches(KINDS));

/** Identifies a field on the old and on the new page. */
function nameOf(field) {
  return [field.closest('[id]')?.id, field.form?.getAttribute('action'), field.name || field.dataset.filter].join(' ');
}

function keep(typed, path = location.pathname) {
  const drafts = typed.map((field) => [nameOf(field), field.value, field === document.activeElement]);
  if (drafts.length > 0) sessionStorage.setItem(keyOf(path), JSON.stringify(drafts));
}

/** Keeps typed text until a response has accepted it. */
export const keepDrafts = () => keep(fields().filter((field) => !isUsual(field)));

// A form that leads to another page carries what was typed before.
addEventListener('submit', ({ target, defaultPrevented }) => {
  if (defaultPrevented) return;
  const question = send(target);
  const path = target.method === 'get' ? new URL(target.getAttribute('action'), document.baseURI).pathname : location.pathname;
  const isNew = (field) => field.matches(KINDS) && isTouched(field, question);
  addEventListener('pagehide', () => keep([...question.fields].filter(isNew), path), { once: true });
});

function restore() {
  const key = keyOf(location.pathname);
  for (const [name, value, isFocused] of JSON.parse(sessionStorage.getItem(key) ?? '[]')) {
    const field = fields().find((each) => nameOf(each) === name);
    if (!field) continue;
    fill(field, value);
    field.closest('details')?.setAttribute('open', '');
    if (isFocused) focus(field);
    field.dispatchEvent(new Event('input', { bubbles: true })); // as if it was typed now
  }
  sessionStorage.removeItem(key);
}

document.addEventListener('DOMContentLoaded', restore); // after all scripts of the page

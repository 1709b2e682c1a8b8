// The dialog that reserves GPUs. A button opens it: <button data-reserve="ID" data-host="ws7" data-gpus="0,1,4" data-count="2">
// offers these GPUs of the node, of which the first are chosen; without a count, all are. data-free has those that are free, and
// data-uses a line for each GPU that says who has it. Without data-gpus, it offers the node's GPUs that the page lists, and data-gpu is chosen.
//
// The event corelink:reserved at the document has { node, gpus, state, text }, so that rows show the reservation at once. The state is
// sending, done or refused; the text has the answer of the node, or the end that was asked for.

import './copy-text.js';
import { correct, enter, fill, focus, holdFocus, isTouched, reset, send as begin, settle } from './touch.js';

const dialog = document.getElementById('reserve');
const form = dialog.querySelector('form');
const message = dialog.querySelector('.message');
const submit = form.querySelector('[type="submit"]');
const label = submit.textContent;
const { until, meaning } = form.elements;
const confirmation = document.getElementById('reserved');

const PAUSE = 300; // ms without a key until the end is read
let typing = null;

function choiceOf(gpu, isChosen, isFree, use = '') {
  const label = Object.assign(document.createElement('label'), { className: isFree ? 'free' : '' });
  const input = Object.assign(document.createElement('input'), { type: 'checkbox', name: 'gpu', value: gpu, checked: isChosen });
  label.append(input, ` GPU ${gpu}`);
  if (use !== '') label.append(' ', Object.assign(document.createElement('small'), { textContent: use }));
  return label;
}

function choicesOfButton({ gpus, count, free = '', uses = '' }) {
  const all = gpus.split(',');
  return all.map((gpu, i) => choiceOf(gpu, i < Number(count ?? all.length), free.split(',').includes(gpu), uses.split('\n')[i]));
}

/** Rows are live, so they know who has each GPU now. */
function choicesOfRows({ reserve, gpu }) {
  return [...document.querySelectorAll(`.gpu-list [data-gpu][data-reserve="${CSS.escape(reserve)}"]`)].map((button) => {
    const row = button.closest('tr');
    const use = [row.querySelector('[data-cell="user"]').textContent, row.querySelector('[data-cell="when"]').title].filter(Boolean).join('. ');
    return choiceOf(button.dataset.gpu, button.dataset.gpu === gpu, row.classList.contains('free'), use);
  });
}

function open(button) {
  const { reserve, host } = button;
  confirmation.hidden = true;
  fill(form.elements.node, reserve);
  dialog.querySelector('h2 span').textContent = host;
  const choices = dialog.querySelector('fieldset');
  choices.replaceChildren(choices.firstElementChild, ...(button.gpus ? choicesOfButton(button) : choicesOfRows(button)));
  message.textContent = '';
  showMeaning();
  dialog.addEventListener('close', holdFocus(), { once: true }); // the button may be disabled then
  dialog.showModal();
  if (choices.querySelector(':checked')) enter(until);
  else focus(choices.querySelector('input'));
}

/** Shows how the server reads the end, unless it has been changed since. */
async function showMeaning() {
  const text = until.value;
  meaning.textContent = '';
  if (text.trim() === '') return;
  const data = new URLSearchParams(new FormData(form));
  data.set('action', 'read');
  try {
    const response = await fetch(form.action, { method: 'POST', body: data, headers: { Accept: 'text/plain' } });
    const answer = response.ok ? await response.text() : '';
    if (until.value === text) meaning.textContent = answer;
  } catch (error) {
    console.info('the end could not be read', error);
  }
}

function showSending(isSending) {
  submit.disabled = isSending;
  submit.textContent = isSending ? dialog.dataset.sending : label;
}

function report(detail) {
  document.dispatchEvent(new CustomEvent('corelink:reserved', { detail }));
}

function showConfirmation(text, commands) {
  confirmation.hidden = false;
  confirmation.querySelector('[role="status"]').textContent = text;
  confirmation.querySelector('pre').textContent = commands;
  // A simulated node has no command.
  for (const part of confirmation.querySelectorAll('pre, [data-copy-text]')) part.hidden = !commands;
}

async function send() {
  const question = begin(form);
  const data = new URLSearchParams(new FormData(form));
  const request = { node: data.get('node'), gpus: data.getAll('gpu') };
  message.textContent = '';
  showSending(true);
  report({ ...request, state: 'sending', text: data.get('until') });
  let text = dialog.dataset.failed;
  let commands = '';
  let isDone = false;
  try {
    const response = await fetch(form.action, { method: 'POST', body: data, headers: { Accept: 'application/json' } });
    if (response.headers.get('Content-Type')?.startsWith('application/json')) {
      ({ text, commands = '' } = await response.json());
      isDone = response.ok;
    }
  } catch (error) {
    console.info('the reservation could not be sent', error);
  }
  showSending(false);
  report({ ...request, state: isDone ? 'done' : 'refused', text });
  if (isDone) showConfirmation(text, commands);
  settle(form, question);
  if (!isDone) correct(question);
  const isLeft = ![...question.fields].some((field) => isTouched(field, question));
  if (isDone) for (const field of [until, form.elements.purpose, form.elements.firm]) if (!isTouched(field, question)) reset(field);
  if (isDone && isLeft) dialog.close();
  else message.textContent = text;
}

document.addEventListener('click', (event) => {
  const button = event.target.closest('[data-reserve]');
  if (button === null) return;
  // A row loses its button once the GPU is reserved, so the focus returns to its link.
  if (button.dataset.gpu) focus(button.closest('tr').querySelector('.node-link'));
  open(button.dataset);
});
dialog.addEventListener('click', ({ target }) => {
  if (target.type !== 'button') return;
  if (target.value === '') dialog.close();
  else {
    fill(until, target.value);
    showMeaning();
  }
});
confirmation.querySelector('.close').addEventListener('click', () => { confirmation.hidden = true; });
until.addEventListener('input', () => {
  clearTimeout(typing);
  typing = setTimeout(showMeaning, PAUSE);
});
form.addEventListener('submit', (event) => {
  event.preventDefault();
  send();
});

const FIELDS = 'input:not([type="radio"], [type="checkbox"]), select, textarea, [contenteditable]';

/** Whether a key is part of a text, or of a shortcut of the browser. */
export const isWriting = ({ target, ctrlKey, metaKey, altKey }) => ctrlKey || metaKey || altKey || Boolean(target.closest?.(FIELDS));

const STEPS = {
  ArrowDown: (index) => index + 1,
  ArrowUp: (index) => index - 1,
  PageDown: (index) => index + 10,
  PageUp: (index) => index - 10,
  Home: () => 0,
  End: (_, last) => last,
};

/** The index of the row that a key leads to; null for other keys. */
export const stepOf = (key, index, count) => (key in STEPS ? Math.min(count - 1, Math.max(0, STEPS[key](index, count - 1))) : null);

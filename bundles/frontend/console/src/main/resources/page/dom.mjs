/** Elements of the page. What is given as a string becomes text, never HTML. */

/** An element; attributes that are functions hear the event of that name, and those that are false are left out. */
export function element(name, attributes = {}, ...children) {
  const made = document.createElement(name);
  for (const [key, value] of Object.entries(attributes)) {
    if (typeof value === 'function') {
      made.addEventListener(key, value);
    } else if (value !== false) {
      made.setAttribute(key, value === true ? '' : value);
    }
  }
  made.append(...children);
  return made;
}

const SIGNS = { good: '✓', warn: '!', bad: '✗' };

/** Words with a sign, so that nobody needs to see the colour. */
export function mark(kind, text) {
  return element('span', { class: `mark ${kind}` }, element('span', { 'aria-hidden': 'true' }, SIGNS[kind]), ` ${text}`);
}

/** A table whose rows begin with their name; `none` is said if there are no rows. */
export function table(label, heads, rows, none) {
  if (rows.length === 0) {
    return element('p', { class: 'quiet' }, none);
  }
  const head = element('tr', {}, ...heads.map(text => element('th', { scope: 'col' }, text)));
  const body = rows.map(([first, ...others]) =>
    element('tr', {}, element('th', { scope: 'row' }, first), ...others.map((content, i) => cell(content, heads[i + 1]))));
  return element('div', { class: 'wide' },
    element('table', { 'aria-label': label }, element('thead', {}, head), element('tbody', {}, ...body)));
}

/** On a phone a row is a list, in which the head of the column stands before each cell. */
function cell(content, head) {
  return element('td', { 'data-head': head }, ...(Array.isArray(content) ? content : [content]));
}

/** Exchanges the content if it is another one. Who was on a button that is there still stays on it. */
export function fill(place, ...parts) {
  const next = place.cloneNode(false);
  next.append(...parts);
  if (next.isEqualNode(place)) {
    return;
  }
  const focused = place.contains(document.activeElement) ? document.activeElement.id : '';
  place.replaceChildren(...next.childNodes);
  if (focused) {
    document.getElementById(focused)?.focus();
  }
}

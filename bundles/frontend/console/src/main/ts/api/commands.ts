/** Command lines that do what an action does. */

import { entriesOf, type ApiRequest, type Params } from './http';

const VERBS = { GET: 'get', POST: 'create', PUT: 'set', DELETE: 'delete' };

/** Quotes one argument for a POSIX shell. */
export function quote(word: string | number): string {
  const text = String(word);
  return /^[\w@%+=:,./-]+$/.test(text) ? text : `'${text.replaceAll("'", "'\\''")}'`;
}

/** Formats a program's arguments, followed by options in the form `--name value`. */
export function command(words: (string | number)[], options?: Params): string {
  const flags = entriesOf(options).flatMap(([name, value]) =>
    value.startsWith('-') ? [`--${name}=${value}`] : [`--${name}`, value],
  );
  return [...words, ...flags].map(quote).join(' ');
}

/** Formats a command of the node's shell. Gogo cannot quote an apostrophe, so a text with one gets backslashes. */
export function shellCommand(...words: (string | number)[]): string {
  const quoted = (text: string) => (text.includes("'") ? text.replace(/[^\w./\u0080-\uffff-]/g, '\\$&') : `'${text}'`);
  const gogo = (text: string) => (/^[\w@+:,./-][\w@+=:,./-]*$/.test(text) ? text : quoted(text));
  return `quorate shell -c ${quote(words.map((word) => gogo(String(word))).join(' '))}`;
}

/** Formats a request for `pvesh`. The values of `secrets` are left out; `pvesh` prompts for a password. */
export function pvesh({ method, path, params = {} }: ApiRequest, secrets: string[] = []): string {
  const shown = Object.entries(params).filter(([name]) => !secrets.includes(name));
  const hidden = entriesOf(params)
    .filter(([name]) => secrets.includes(name))
    .map(([name]) => (name.endsWith('password') ? ` --${name}` : ` --${name} SECRET`));
  return command(['pvesh', VERBS[method], `/${decodeURIComponent(path)}`], Object.fromEntries(shown)) + hidden.join('');
}

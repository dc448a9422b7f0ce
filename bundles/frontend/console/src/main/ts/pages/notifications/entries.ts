/** Converts between targets or matchers and the values of their forms. */

import { fromBase64, toBase64 } from '../../api/base64';
import type { Params } from '../../api/http';
import { changes, type Values } from '../../ui/fields';
import { parseProperties } from '../../ui/settings';

/** The routes belong to a product, so the OpenAPI document lacks them. */
export interface Entry {
  name: string;
  /** Only the list of all targets has it. */
  type?: string;
  origin: 'builtin' | 'modified-builtin' | 'user-created';
  disable?: number;
  comment?: string;
  digest?: string;
  [key: string]: string | string[] | number | undefined;
}

/** The repeatable keys, with what separates their values in a form. */
const SEPARATORS: Values = {
  mailto: ',',
  'mailto-user': ',',
  target: ',',
  secret: ',',
  header: '\n',
  'match-field': '\n',
  'match-severity': '\n',
  'match-calendar': '\n',
};

const encode = (text: string) => toBase64(new TextEncoder().encode(text));

function decode(text: string): string {
  try {
    return new TextDecoder().decode(fromBase64(text));
  } catch {
    return text; // written by hand; the form lets the user repair it
  }
}

const pair = (name = '', value = '') => `name=${name},value=${encode(value)}`;

function readable(key: string, stored: string): string {
  const { name = '', value = '' } = parseProperties(stored);
  switch (key) {
    case 'body':
      return decode(stored);
    case 'header':
      return `${name}: ${decode(value)}`;
    case 'secret':
      return name;
    default:
      return stored;
  }
}

export function formOf(entry?: Entry): Values {
  const texts = Object.entries(entry ?? {}).map(([key, value]) => [
    key,
    [value]
      .flat()
      .map((one) => readable(key, String(one)))
      .join(SEPARATORS[key]),
  ]);
  return { disable: '0', 'invert-match': '0', ...(Object.fromEntries(texts) as Values) };
}

function itemsOf(key: string, text = ''): string[] {
  return text
    .split(SEPARATORS[key]!)
    .map((item) => item.trim())
    .filter(Boolean);
}

/** Returns the parameters that create an entry, or that turn `entry` into the one of the form. */
export function parametersOf(
  entry: Entry | undefined,
  { 'secret-name': added, 'secret-value': secret, ...values }: Values,
): Params {
  const kept = itemsOf('secret', values.secret).filter((name) => name !== added);
  const params = changes(formOf(entry), added ? { ...values, secret: added } : values);
  for (const key of Object.keys(SEPARATORS).filter((one) => params[one])) {
    params[key] = itemsOf(key, values[key]).map((item) => (key === 'header' ? pair(...item.split(/:\s*(.*)/, 2)) : item));
  }
  if (params.secret || added) {
    // A name without a value keeps its stored secret.
    params.secret = [...kept.map((name) => `name=${name}`), ...(added ? [pair(added, secret)] : [])];
  }
  return { ...params, body: params.body && encode(String(params.body)), digest: entry?.digest };
}

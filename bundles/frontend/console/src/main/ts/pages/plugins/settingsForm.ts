/** Converts the description of a plugin's settings to a form, and the form's values to a change. */

import { command } from '../../api/commands';
import type { ElementOf, ItemOf } from '../../api/routes';
import type { Field, Values } from '../../ui/fields';

export type Settings = ItemOf<'GET cluster/plugin-settings'>;
export type Setting = ElementOf<Settings['keys']>;

const WHOLE_NUMBERS = ['long', 'integer', 'short', 'byte'];

/** A key has no spaces, so this name cannot be that of a key. */
const removal = (key: string) => `remove ${key}`;

function fieldsOfSecret({ key, name, description, cluster }: Setting): Field[] {
  const state = cluster === undefined ? 'No value is stored for all nodes.' : 'Leave empty to keep the stored value.';
  const when = (values: Values) => values[removal(key)] !== '1';
  const field: Field = { name: key, label: name, type: 'password', help: `${description} ${state}`, when };
  return cluster === undefined ? [field] : [field, { name: removal(key), label: `Remove ${name}`, type: 'checkbox' }];
}

function fieldOf(setting: Setting): Field {
  const { key, name, description, type, list, options, expected, min, cluster } = setting;
  const field = { name: key, label: name, help: description, placeholder: `Default: ${setting.default || 'empty'}` };
  if (options.length > 0) {
    return { ...field, type: list ? 'multi' : 'select', options };
  }
  if (type === 'boolean' && !list) {
    return { ...field, options: ['true', 'false'] };
  }
  // A numeric keyboard has no minus sign.
  const digits = WHOLE_NUMBERS.includes(type) && !list && Number(min) >= 0;
  return {
    ...field,
    type: digits ? 'number' : cluster?.includes('\n') ? 'textarea' : 'text',
    help: expected === 'text' ? description : `${description} Must be ${expected}.`,
  };
}

export function fieldsOf(keys: Setting[]): Field[] {
  return keys.flatMap((setting) => (setting.secret ? fieldsOfSecret(setting) : [fieldOf(setting)]));
}

/** Returns the values that are stored for all nodes, without the secrets. */
export function initialOf(keys: Setting[]): Values {
  return Object.fromEntries(keys.map(({ key, secret, cluster }) => [key, secret ? '' : (cluster ?? '')]));
}

/** Returns only what the user has changed, so that concurrent changes of other keys survive. An emptied field is reset. */
export function changeOf(keys: Setting[], values: Values): { set: string[]; reset: string[] } {
  const initial = initialOf(keys);
  const changed = keys
    .map(({ key }) => key)
    .filter((key) => (values[key] ?? '') !== initial[key] || values[removal(key)] === '1');
  return {
    set: changed.filter((key) => values[key]).map((key) => `${key}=${values[key]}`),
    reset: changed.filter((key) => !values[key]),
  };
}

/** Returns the equivalent command, which prompts for the secrets. */
export function commandOf(pid: string, keys: Setting[], values: Values): string {
  const { set } = changeOf(
    keys.filter(({ secret }) => !secret),
    values,
  );
  return command(['quorate', 'plugin', 'settings', 'set', pid, ...set], {
    secret: keys.filter(({ key, secret }) => secret && values[key]).map(({ key }) => key),
    reset: changeOf(keys, values).reset,
  });
}

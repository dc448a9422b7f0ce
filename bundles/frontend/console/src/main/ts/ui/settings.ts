/** Forms for configuration keys, whose values may be property strings such as `local:8,cache=none`. */

import type { Params } from '../api/http';
import { applicable, changes, type Field, type Values } from './fields';
import { yesNo } from './format';

/** Keys that are shown in one row and edited together. */
export interface Setting {
  label: string;
  /** A field is named `KEY`, or `KEY.PROPERTY` for one part of a property string. */
  fields: Field[];
  /** The property that is written without its name. */
  main?: string;
  /** Converts a stored value that is not in the form that the fields expect. */
  decode?: (stored: string) => string;
  /** Reverses `decode`. */
  encode?: (text: string) => string;
}

const partsOf = (name: string) => name.split('.') as [key: string, property?: string];

export function keysOf({ fields }: Setting): string[] {
  return [...new Set(fields.map(({ name }) => partsOf(name)[0]))];
}

/** Turns fields into the properties of a key. */
export function within(key: string, fields: Field[]): Field[] {
  return fields.map((field) => ({ ...field, name: `${key}.${field.name}` }));
}

export function parseProperties(text: string, main = ''): Values {
  const parts = text
    .split(',')
    .map((part) => part.trim())
    .filter(Boolean);
  return Object.fromEntries(
    parts.map((part) => (part.includes('=') ? part.split(/=(.*)/s, 2) : [main, part]) as [string, string]),
  );
}

/** Formats the properties that have a value. */
export function formatProperties(properties: Partial<Values>, main = ''): string {
  const { [main]: first, ...others } = properties;
  const named = Object.entries(others).map(([name, value]) => value && `${name}=${value}`);
  return [first?.includes('=') ? `${main}=${first}` : first, ...named].filter(Boolean).join(',');
}

/** Returns what the configuration sets, by field name. It includes the properties that have no field. */
function stored(setting: Setting, config: Values): Values {
  const values: Values = {};
  for (const key of keysOf(setting).filter((one) => config[one])) {
    const text = setting.decode?.(config[key]!) ?? config[key]!;
    if (setting.fields.some(({ name }) => name === key)) {
      values[key] = text;
    } else {
      Object.entries(parseProperties(text, setting.main)).forEach(([name, value]) => (values[`${key}.${name}`] = value));
    }
  }
  for (const { name } of setting.fields.filter(({ name, type }) => type === 'checkbox' && name in values)) {
    values[name] = /^(1|on|yes|true)$/i.test(values[name]!) ? '1' : '0';
  }
  return values;
}

/** Returns the fields and the initial values of the form. A stored password is not shown. */
export function formOf(setting: Setting, config: Values): { fields: Field[]; initial: Values } {
  const fields = setting.fields.map((field) =>
    field.name.includes('.')
      ? { check: (value: string) => (value.includes(',') ? 'A comma is not allowed here.' : ''), ...field }
      : field,
  );
  return {
    fields,
    initial: applicable(
      fields.filter(({ type }) => type !== 'password'),
      stored(setting, config),
    ).values,
  };
}

/** Returns the parameters that store a form. Properties that were not edited, or have no field, stay as they are. */
export function updateOf(setting: Setting, config: Values, values: Values): Params {
  const { main, decode = String, encode = String } = setting;
  const { initial } = formOf(setting, config);
  const next: Values = {};
  for (const [name, value] of Object.entries(values).filter(([name, value]) => value !== (initial[name] ?? ''))) {
    const [key, property] = partsOf(name);
    next[key] = property
      ? formatProperties({ ...parseProperties(next[key] ?? decode(config[key] ?? ''), main), [property]: value }, main)
      : value;
  }
  return changes(config, Object.fromEntries(Object.entries(next).map(([key, text]) => [key, text && encode(text)])));
}

/** Returns a value as the form shows it. */
export function textOf({ type, options }: Field, value: string): string {
  if (type === 'checkbox') {
    return yesNo(value === '1');
  }
  const choices = Array.isArray(options) ? options.filter((option) => typeof option !== 'string') : [];
  return type === 'password' ? '********' : (choices.find((choice) => choice.value === value)?.label ?? value.trimEnd());
}

/** Describes the stored values with the labels of the form; empty if nothing is set. */
export function summaryOf(setting: Setting, config: Values): string {
  const parts = Object.entries(stored(setting, config)).map(([name, value]) => {
    const field = setting.fields.find((one) => one.name === name);
    if (!field) {
      return formatProperties({ [partsOf(name)[1] ?? '']: value }, setting.main);
    }
    return field.label === setting.label ? textOf(field, value) : `${field.label}: ${textOf(field, value)}`;
  });
  return parts.join(' · ');
}

/** Returns a setting that has the label of its first field. */
export function settingOf(first: Field, ...more: Field[]): Setting {
  return { label: first.label, fields: [first, ...more] };
}

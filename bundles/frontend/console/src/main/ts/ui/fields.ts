/** Descriptions of form fields, and the conversion of their values to parameters. */

import type { Params } from '../api/http';

/** By field name. A checkbox is `1` or `0`, and the choices of a `multi` field are separated by commas. */
export type Values = Record<string, string>;

export type Option = string | { value: string; label: string };

/** Options that are read from the API when the field is shown. */
export interface OptionSource {
  path: string;
  options: (data: never) => Option[];
}

export interface Field {
  /** The API's parameter name, so that its errors appear beside the field. */
  name: string;
  label: string;
  /** Default: `select` if the field has options, otherwise `text`. A `text` field offers its options as suggestions. */
  type?: 'text' | 'password' | 'number' | 'textarea' | 'checkbox' | 'select' | 'multi';
  options?: Option[] | OptionSource | ((values: Values) => Option[] | OptionSource);
  required?: boolean;
  disabled?: boolean;
  placeholder?: string;
  help?: string;
  /** A hint for password managers. */
  autocomplete?: string;
  /** The page of a wizard that has the field. */
  step?: string;
  /** Returns the value until one is given. It may depend on earlier fields. */
  preset?: (values: Values) => string | undefined;
  /** Whether the field applies. A field that does not is hidden and has no value. */
  when?: (values: Values) => boolean;
  /** Returns the problem of a value that is not empty; empty if it has none. */
  check?: (value: string, values: Values) => string;
}

/** Describes options that come from the API. */
export function optionsFrom<T>(path: string, options: (data: T) => Option[]): OptionSource {
  return { path, options };
}

/** Returns options from their labels by value. */
export function labeled(labels: Values): Option[] {
  return Object.entries(labels).map(([value, label]) => ({ value, label }));
}

/** Returns a checkbox. */
export function flag(name: string, label: string, checked = false): Field {
  return { name, label, type: 'checkbox', preset: () => (checked ? '1' : '0') };
}

/** Returns a field for a whole number. */
export function whole(name: string, label: string, minimum: number, placeholder?: string): Field {
  const check = (value: string) =>
    /^\d+$/.test(value) && Number(value) >= minimum ? '' : `Enter a whole number from ${minimum}.`;
  return { name, label, type: 'number', placeholder, check };
}

/** Returns the fields that apply, and their values. */
export function applicable(fields: Field[], given: Values): { fields: Field[]; values: Values } {
  const all = { ...given };
  for (const { name, type, preset } of fields) {
    all[name] ??= preset?.(all) ?? (type === 'checkbox' ? '0' : '');
  }
  const shown = fields.filter(({ when }) => when?.(all) ?? true);
  return { fields: shown, values: Object.fromEntries(shown.map(({ name }) => [name, all[name] ?? ''])) };
}

/** Returns the problems that can be found without the API, by field name. */
export function validate(fields: Field[], values: Values): Values {
  const problem = ({ name, required, check }: Field) => {
    const value = values[name] ?? '';
    if (value === '') {
      return required ? 'This field is required.' : '';
    }
    return check?.(value, values) ?? '';
  };
  return filled(Object.fromEntries(fields.map((field) => [field.name, problem(field)])));
}

/** Returns the values that are not empty: the parameters that create an object. */
export function filled(values: Values): Values {
  return Object.fromEntries(Object.entries(values).filter(([, value]) => value !== ''));
}

/** Returns the changed values, with the emptied ones in `delete`: the parameters that update an object. */
export function changes(initial: Values, values: Values): Params {
  const changed = Object.entries(values).filter(([name, value]) => value !== (initial[name] ?? ''));
  const emptied = changed.filter(([, value]) => value === '').map(([name]) => name);
  return { ...filled(Object.fromEntries(changed)), delete: emptied.join(',') || undefined };
}

/** Converts an object of the API to the initial values of a form. */
export function valuesOf(object: object): Values {
  return Object.fromEntries(
    Object.entries(object)
      .filter(([, value]) => typeof value === 'string' || typeof value === 'number' || Array.isArray(value))
      .map(([name, value]) => [name, String(value)]),
  );
}

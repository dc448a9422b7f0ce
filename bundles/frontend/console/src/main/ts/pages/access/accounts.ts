/** Users and tokens as the API lists them, and the conversion of their forms to requests and commands. */

import { command } from '../../api/commands';
import type { Params } from '../../api/http';
import type { ElementOf, ItemOf } from '../../api/routes';
import type { Tone } from '../../ui/Status';
import type { Field, Values } from '../../ui/fields';
import { time } from '../../ui/format';

/** The API returns text where `user.cfg` has no valid number. */
type Numeric = number | string;
export type Token = ElementOf<User['tokens']>;
export type User = ItemOf<'GET access/users'>;
export type Factor = ElementOf<Enrollment['entries']>;
export type Enrollment = ItemOf<'GET access/tfa'>;

export const USERS = 'access/users?full=1';
export const COMMENT: Field = { name: 'comment', label: 'Comment' };

export function words(text = ''): string[] {
  return text.split(',').filter(Boolean);
}

export function realmOf(userid: string): string {
  return userid.slice(userid.lastIndexOf('@') + 1);
}

export function fullName({ firstname, lastname }: User): string {
  return [firstname, lastname].filter(Boolean).join(' ');
}

/** Returns whether a flag is set; the flags of `user.cfg` are unless they are 0. */
export function isSet(flag: Numeric | undefined): boolean {
  return String(flag) !== '0';
}

/** Formats an expiry time as a local date; empty for none. */
export function expiryDate(expire: Numeric | undefined): string {
  const seconds = Number(expire ?? 0);
  const beforeYear10000 = seconds < 253_402_000_000;
  return seconds === 0 ? '' : beforeYear10000 ? time(seconds).slice(0, 10) : String(expire);
}

/** Returns the start of a local date in seconds since 1970; 0 for an empty text, and undefined for an invalid date. */
export function expirySeconds(text: string): number | undefined {
  const date = new Date(`${text}T00:00`);
  const valid = /^\d{4}-\d\d-\d\d$/.test(text) && date.getDate() === Number(text.slice(8)) && date.getTime() > 0;
  return text === '' ? 0 : valid ? date.getTime() / 1000 : undefined;
}

export const EXPIRY: Field = {
  name: 'expire',
  label: 'Expires',
  placeholder: 'Never',
  help: 'A date such as 2030-12-31. Access ends when that day begins.',
  check: (value) => (expirySeconds(value) === undefined ? 'Enter an existing date in the form YYYY-MM-DD.' : ''),
};

/** Returns the parameters for the values that differ from the initial ones. These routes clear a field that is sent empty. */
export function edited(initial: Values, values: Values): Params {
  const changed = Object.entries(values).filter(([name, value]) => value !== (initial[name] ?? ''));
  return Object.fromEntries(changed.map(([name, value]) => [name, name === 'expire' ? expirySeconds(value) : value]));
}

export interface State {
  tone: Tone;
  text: string;
}

/** Returns whether a user or token can be used. */
export function stateOf({ enable, expire }: Pick<User, 'enable' | 'expire'>, nowSeconds: number): State {
  if (!isSet(enable)) {
    return { tone: 'quiet', text: 'Disabled' };
  }
  return Number(expire) > 0 && Number(expire) <= nowSeconds
    ? { tone: 'warn', text: 'Expired' }
    : { tone: 'good', text: 'Active' };
}

/** Describes the lock that failed logins have caused; empty if there is none. */
export function lockOf(enrollment: Enrollment | undefined, nowSeconds: number): string {
  const until = enrollment?.['tfa-locked-until'] ?? 0;
  return until > nowSeconds ? `All factors are locked until ${time(until)}` : enrollment?.['totp-locked'] ? 'TOTP is locked' : '';
}

export function factorName({ type }: Factor): string {
  return type === 'totp' ? 'TOTP' : type === 'recovery' ? 'Recovery keys' : type;
}

/** Formats a `pveum` command. An object whose name has not been typed yet appears as NAME. */
export function pveum(verb: string, names: (string | undefined)[] = [], options?: Params): string {
  return command(['pveum', ...verb.split(' '), ...names.map((name) => name || 'NAME')], options);
}

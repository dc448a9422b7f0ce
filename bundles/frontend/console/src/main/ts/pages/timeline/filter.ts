/** The timeline's filter, whose values are the parameters of the page's address. */

import { command } from '../../api/commands';
import type { Params } from '../../api/http';
import { filled, type Field, type Values } from '../../ui/fields';
import type { ClusterEvent } from './events';

const UNIT_SECONDS: Record<string, number> = { s: 1, m: 60, h: 3600, d: 86_400 };
const SEVERITIES = ['info', 'warning', 'error'];
const MAX_LIMIT = 10_000;
export const DEFAULT_LIMIT = 500;

/** The first words of the built-in event types. */
const TYPES =
  'backup config drbd events fence firewall guest ha link member membership node plugin quorum replication sbd service store watchdog';

/** Converts an age such as `2h`, or a local date with an optional time, to seconds since 1970; undefined if it is neither. */
export function parseTime(text: string, nowSeconds: number): number | undefined {
  const [, amount, unit = ''] = /^(\d{1,9})([smhd])$/.exec(text) ?? [];
  if (amount) {
    return Math.max(0, Math.floor(nowSeconds) - Number(amount) * UNIT_SECONDS[unit]!);
  }
  const [, day, clock = '00:00'] = /^(\d{4}-\d\d-\d\d)(?:[ T](\d\d:\d\d(?::\d\d)?))?$/.exec(text) ?? [];
  const date = new Date(`${day}T${clock}`);
  return day && date.getDate() === Number(day.slice(8)) ? Math.max(0, date.getTime() / 1000) : undefined;
}

function checkTime(text: string): string {
  return parseTime(text, 0) === undefined ? 'Enter an age such as 30m, 2h or 7d, or a time such as 2026-03-01 03:10.' : '';
}

function checkUntil(until: string, { since = '' }: Values): string {
  const now = Date.now() / 1000;
  return checkTime(until) || (parseTime(until, now)! < (parseTime(since, now) ?? 0) ? 'The end is before the start.' : '');
}

export function filterFields(nodes: string[]): Field[] {
  return [
    {
      name: 'since',
      label: 'Since',
      type: 'text',
      options: ['15m', '1h', '24h', '7d'],
      placeholder: '2h, or a date',
      check: checkTime,
    },
    { name: 'until', label: 'Until', placeholder: 'Now', check: checkUntil },
    { name: 'node', label: 'Node', options: nodes, placeholder: 'All' },
    {
      name: 'type',
      label: 'Type',
      type: 'text',
      options: TYPES.split(' '),
      placeholder: 'All',
      check: (value) =>
        /^[a-z0-9_.-]+(,[a-z0-9_.-]+)*$/.test(value) ? '' : 'Enter types or their first words, such as quorum.lost,fence.',
    },
    {
      name: 'severity',
      label: 'Severity',
      options: [
        { value: 'warning', label: 'Warnings and errors' },
        { value: 'error', label: 'Errors' },
      ],
      placeholder: 'All',
      check: (value) => (SEVERITIES.includes(value) ? '' : 'Select a severity.'),
    },
    {
      name: 'limit',
      label: 'Events to read',
      type: 'number',
      placeholder: String(DEFAULT_LIMIT),
      check: (value) => (/^[1-9]\d*$/.test(value) && Number(value) <= MAX_LIMIT ? '' : `Enter a number from 1 to ${MAX_LIMIT}.`),
    },
  ];
}

/** Returns the API's parameters for a valid filter. The API does not filter by severity; see {@link bySeverity}. */
export function paramsOf({ since = '', until = '', node, type, limit }: Values, nowSeconds: number): Params {
  return {
    since: parseTime(since, nowSeconds),
    until: parseTime(until, nowSeconds),
    nodes: node || undefined,
    types: type || undefined,
    limit: limit || DEFAULT_LIMIT,
  };
}

/** Returns the events of at least a severity. */
export function bySeverity(events: ClusterEvent[], severity = ''): ClusterEvent[] {
  return events.filter((event) => SEVERITIES.indexOf(event.severity) >= SEVERITIES.indexOf(severity));
}

export function commandOf(filter: Values): string {
  return command(['quorate', 'timeline'], filled({ ...filter, severity: '', limit: filter.limit || String(DEFAULT_LIMIT) }));
}

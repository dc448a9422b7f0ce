/** Converts between backup jobs and their form, and summarizes their results. */

import type { Params } from '../../api/http';
import type { ItemOf } from '../../api/routes';
import { changes, valuesOf, whole, type Field, type Values } from '../../ui/fields';

export type Job = ItemOf<'GET cluster/backup'>;

export type GuestState = ItemOf<'GET cluster/backup-info/status'>;

const PERIODS = { last: 'Last backups', hourly: 'Hours', daily: 'Days', weekly: 'Weeks', monthly: 'Months', yearly: 'Years' };

const KEEP_KEYS = Object.keys(PERIODS).map((period) => `keep-${period}`);

/** The form's values of a key that the job lacks. */
export const DEFAULTS: Values = { enabled: '1', 'repeat-missed': '0', mode: 'snapshot', compress: '0' };

export const RETENTION_FIELDS: Field[] = [
  {
    name: 'retention',
    label: 'Retention',
    required: true,
    options: [
      { value: 'storage', label: 'That of the storage' },
      { value: 'all', label: 'Keep all' },
      { value: 'counts', label: 'Keep a number' },
    ],
    preset: () => 'storage',
    check: (value, values) => (value === 'counts' && !retentionOf(values) ? 'Enter at least one number above 0.' : ''),
  },
  ...Object.entries(PERIODS).map(([period, label]) => ({
    ...whole(`keep-${period}`, label, 0),
    when: ({ retention }: Values) => retention === 'counts',
  })),
];

/** Returns `prune-backups` for the values of {@link RETENTION_FIELDS}; empty for the retention of the storage. */
export function retentionOf(values: Values): string {
  if (values.retention !== 'counts') {
    return values.retention === 'all' ? 'keep-all=1' : '';
  }
  return KEEP_KEYS.filter((key) => Number(values[key]) > 0)
    .map((key) => `${key}=${values[key]}`)
    .join(',');
}

/** Returns the initial values of the form. */
export function formOf(job: Job): Values {
  const keys = valuesOf(job);
  const own = job['prune-backups'] ?? (keys.maxfiles && { 'keep-last': keys.maxfiles });
  const counts = valuesOf(own ?? {});
  const retention = !own ? 'storage' : retentionOf({ ...counts, retention: 'counts' }) ? 'counts' : 'all';
  const selection = keys.pool ? 'pool' : keys.all === '1' || keys.exclude ? 'all' : 'vmid';
  return { ...DEFAULTS, ...keys, ...counts, retention, selection };
}

function keysOf(values: Values): Values {
  const { selection, vmid = '', pool = '', exclude = '' } = values;
  const others = Object.entries(values).filter(([name]) => !/^(selection|retention|keep-.*)$/.test(name));
  return {
    ...Object.fromEntries(others),
    all: selection === 'all' ? '1' : '',
    vmid,
    pool,
    exclude,
    'prune-backups': retentionOf(values),
  };
}

/** Returns the parameters that turn one state of the form into another. */
export function parametersOf(initial: Values, values: Values): Params {
  const [before, after] = [keysOf(initial), keysOf(values)];
  const replacesMaxFiles = before.maxfiles && before['prune-backups'] !== after['prune-backups'];
  return changes(before, replacesMaxFiles ? { ...after, maxfiles: '' } : after);
}

export function describeSelection(job: Job): string {
  const { selection, vmid = '', pool, exclude, node } = formOf(job);
  const guests = selection === 'pool' ? `Pool ${pool}` : selection === 'vmid' ? vmid : exclude ? `All except ${exclude}` : 'All';
  return guests.replaceAll(',', ', ') + (node ? ` on ${node}` : '');
}

/** The states of a guest, the most urgent first. */
export const STATES = {
  failed: { label: 'failed', tone: 'bad' },
  overdue: { label: 'overdue', tone: 'warn' },
  running: { label: 'running', tone: 'quiet' },
  queued: { label: 'queued', tone: 'quiet' },
  new: { label: 'not backed up yet', tone: 'quiet' },
  ok: { label: 'backed up', tone: 'good' },
} as const;

/** Counts the guests of a job by state. The tone is that of the most urgent one. */
export function summarize(guests: GuestState[]): { text: string; tone: (typeof STATES)[keyof typeof STATES]['tone'] } {
  const counts = Object.entries(STATES)
    .map(([state, kind]) => ({ ...kind, count: guests.filter((guest) => guest.state === state).length }))
    .filter(({ count }) => count > 0);
  return {
    text: counts.map(({ count, label }) => `${count} ${label}`).join(', ') || 'No guests',
    tone: counts[0]?.tone ?? 'quiet',
  };
}

import { expect, test } from 'vitest';
import { chainOf, indexOf, timeOf, type ClusterEvent } from '../../main/ts/pages/timeline/events';
import { bySeverity, commandOf, filterFields, paramsOf, parseTime } from '../../main/ts/pages/timeline/filter';
import { validate } from '../../main/ts/ui/fields';

function chain(id: string, causes: Record<string, string>) {
  const events = Object.entries(causes).map(([id, cause]) => ({ id, cause }) as ClusterEvent);
  const index = indexOf({ events, causes: [], nodes: [], truncated: 0 });
  const found = chainOf(index.get(id), index);
  const ids = (some: ClusterEvent[]) => some.map((one) => one.id).join('');
  return [ids(found.causes), ids(found.effects), found.incomplete];
}

test('a chain has the causes in order, and only the effects of the event itself', () => {
  expect(chain('c', { a: '', b: 'a', x: 'b', c: 'b', d: 'c', e: 'c', f: 'd' })).toEqual(['ab', 'dfe', false]);
});

test('a chain reports a cause that is missing, and ends at a cycle', () => {
  expect(chain('b', { a: 'gone', b: 'a' })).toEqual(['a', '', true]);
  expect(chain('a', { a: 'b', b: 'a' })).toEqual(['b', '', false]);
  expect(chain('a', { a: 'a' })).toEqual(['', '', false]);
});

test('a time is an age or a local date', () => {
  expect(parseTime('2h', 10_000.5)).toBe(2800);
  expect(parseTime('7d', 10)).toBe(0);
  expect(parseTime('2026-03-01 03:10', 0)).toBe(new Date(2026, 2, 1, 3, 10).getTime() / 1000);
  expect(parseTime('2026-03-01', 0)).toBe(new Date(2026, 2, 1).getTime() / 1000);
  expect(['', '2w', '2026-02-30', '2026-03-01 25:00'].map((text) => parseTime(text, 0))).toEqual(Array(4).fill(undefined));
});

test('each invalid part of a filter is reported', () => {
  const filter = { since: '1h', until: '2h', type: 'Link down', severity: 'fatal', limit: '10001' };
  expect(Object.keys(validate(filterFields([]), filter))).toEqual(['until', 'type', 'severity', 'limit']);
  expect(validate(filterFields([]), { since: '2h', until: '1h', type: 'link.down,fence', limit: '10000' })).toEqual({});
});

test('a filter becomes parameters and a command', () => {
  const filter = { since: '1m', node: 'n2', type: 'fence', severity: 'error' };
  expect(paramsOf(filter, 100)).toEqual({ since: 40, nodes: 'n2', types: 'fence', limit: 500 });
  expect(commandOf(filter)).toBe('quorate timeline --since 1m --node n2 --type fence --limit 500');
});

test('a severity includes the higher ones', () => {
  const events = ['info', 'warning', 'error'].map((severity) => ({ severity }) as ClusterEvent);
  expect([undefined, 'warning', 'error'].map((severity) => bySeverity(events, severity).length)).toEqual([3, 2, 1]);
});

test('the time of an event keeps its milliseconds', () => {
  expect(timeOf({ time: '2026-03-01T03:12:20.004999Z' } as ClusterEvent)).toMatch(/:20\.004$/);
});

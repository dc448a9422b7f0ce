import assert from 'node:assert/strict';
import { test } from 'node:test';
import { bytes, count, duration, list, percent, roundTrip, time, UNKNOWN } from '../../main/resources/page/text.mjs';

test('times are in their two largest units', () => {
  assert.deepEqual([0, 59, 60, 3661, 90_000].map(duration), ['0 s', '59 s', '1 min', '1 h 1 min', '1 d 1 h']);
});

test('numbers have units', () => {
  assert.deepEqual([0, 1023, 1024, 8 * 1024 ** 3].map(bytes), ['0 B', '1023 B', '1 KiB', '8.0 GiB']);
  assert.equal(percent(0.126), '13 %');
  assert.deepEqual([95, 20_400].map(roundTrip), ['0.10 ms', '20 ms']);
});

test('what is not known is a dash, and not 0', () => {
  assert.deepEqual([bytes(), percent(), duration(), roundTrip(), time(null)], Array(5).fill(UNKNOWN));
});

test('the date stands only before times of other days', () => {
  const now = new Date(2026, 4, 6, 12, 0, 0);
  const seconds = date => date.getTime() / 1000;
  assert.equal(time(seconds(new Date(2026, 4, 6, 7, 8, 9)), now), '07:08:09');
  assert.equal(time(seconds(new Date(2026, 4, 5, 7, 8, 9)), now), '2026-05-05 07:08:09');
});

test('names and numbers in a sentence', () => {
  assert.deepEqual([list([]), list(['n1']), list(['n1', 'n2', 'n3'], 'or')], ['', 'n1', 'n1, n2 or n3']);
  assert.deepEqual([count(1, 'node'), count(2, 'node')], ['1 node', '2 nodes']);
});

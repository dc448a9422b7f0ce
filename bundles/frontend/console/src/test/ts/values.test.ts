import { expect, test } from 'vitest';
import { grants } from '../../main/ts/api/rights';
import { decode, encode, encodingOf } from '../../main/ts/ui/encoding';
import { describeTask, progressOf } from '../../main/ts/api/tasks';
import { applicable, changes, validate } from '../../main/ts/ui/fields';
import { bytes, duration } from '../../main/ts/ui/format';

test('the nearest ACL path decides, and only propagating privileges are inherited', () => {
  const all = { '/': { 'VM.Audit': 1, 'Sys.Audit': 0 }, '/vms/100': { 'VM.Console': 0 } };
  expect(grants(all, 'VM.Audit', '/vms/101')).toBe(true);
  expect(grants(all, 'VM.Audit', '/vms/100')).toBe(false);
  expect(grants(all, 'VM.Console', '/vms/100')).toBe(true);
  expect(grants(all, 'Sys.Audit', '/')).toBe(true);
  expect(grants(all, 'Sys.Audit', '/nodes/n1')).toBe(false);
  expect(grants({}, 'VM.Audit', '/vms/100')).toBe(false);
});

test('a hidden field is neither validated nor sent', () => {
  const all = [
    { name: 'disk', label: '', type: 'checkbox' },
    { name: 'size', label: '', required: true, when: ({ disk }) => disk === '1' },
  ];
  expect(applicable(all, { size: '8' }).values).toEqual({ disk: '0' });
  const { fields, values } = applicable(all, { disk: '1' });
  expect(validate(fields, values)).toEqual({ size: 'This field is required.' });
});

test('an update sends changed values and deletes emptied ones', () => {
  expect(changes({ a: '1', b: '2', c: '3' }, { a: '1', b: '', c: '4', d: '' })).toEqual({ c: '4', delete: 'b' });
});

test('tasks have a description and a progress', () => {
  expect(describeTask({ type: 'qmigrate', id: '100' })).toBe('Migrate VM 100');
  expect(describeTask({ type: 'startall' })).toBe('startall');
  expect(progressOf(['memory: sent 9.0 MiB, 8.0 MiB of 32.0 MiB remain'])).toBe(75);
  expect(progressOf(['local:vm-100-disk-0: sent 3.0 MiB (40% of the volume)'])).toBe(40);
  expect(progressOf(['n2: updating (2 of 4)'])).toBe(25);
  expect(progressOf(['starting'])).toBeUndefined();
});

test('sizes and durations use the largest units', () => {
  expect([0, 1023, 1536, 2 ** 30].map(bytes)).toEqual(['0 B', '1023 B', '1.5 KiB', '1 GiB']);
  expect([0, 61, 3600, 90_061].map(duration)).toEqual(['0 s', '1 min 1 s', '1 h', '1 d 1 h']);
});

test.each([
  ['\uFEFFone\r\ntwo', '\uFEFFXone\r\ntwo\r\n'],
  ['one\r\ntwo\n', 'Xone\r\ntwo\n\n'],
  ['', 'X\n'],
])('typing keeps the encoding of %j', (text, edited) => {
  const encoding = encodingOf(text);
  expect(encode(decode(text, encoding), encoding)).toBe(text);
  expect(encode(`X${decode(text, encoding)}\n`, encoding)).toBe(edited);
});

import { expect, test } from 'vitest';
import { lineProblems, resultOf, type Line } from '../../main/ts/pages/fencing/fence';
import { changedOptions, initialValues, NO_LINE, parameterFields, type Place } from '../../main/ts/pages/fencing/parameters';
import { applicable, type Values } from '../../main/ts/ui/fields';

const parameters = ['ip', 'username', 'password', 'plug', 'cipher', 'retries', 'delay', 'action'].map((name) => ({
  name,
  description: '',
  required: Number(name === 'ip'),
  secret: Number(name === 'password'),
}));
const DEVICE: Line = { options: { ip: 'bmc', cipher: '3' }, hidden: ['password'] };

function form(line: Line, place: Place, typed: Values = {}) {
  const all = parameterFields([{ description: '', parameters }], line, place, place === 'device' ? NO_LINE : DEVICE);
  const { fields, values } = applicable(all, { ...initialValues(line), ...typed });
  return { labels: fields.map(({ label }) => label), values };
}

test('rare parameters appear on request, or when they have a value', () => {
  expect(form(DEVICE, 'device').labels).toEqual([
    'ip',
    'username',
    'password',
    'Remove password',
    'cipher',
    'After fencing',
    'Show all parameters',
  ]);
  expect(form(DEVICE, 'device', { all: '1' }).labels).toContain('delay');
  expect(form(DEVICE, 'device', { 'value delay': '5' }).labels).toContain('delay');
});

test('a connection asks for the plug, and never for a secret', () => {
  expect(form(NO_LINE, 'connection').labels).toEqual(['plug', 'After fencing', 'Show all parameters']);
  expect(form(NO_LINE, 'connection', { all: '1' }).labels).not.toContain('password');
});

test('a stored secret is kept unless it is replaced or removed', () => {
  const options = (typed: Values, masked?: string[]) => changedOptions(DEVICE, form(DEVICE, 'device', typed).values, masked);
  expect(options({})).toBeUndefined();
  expect(options({ 'value cipher': '', 'value password': 'new' })).toBe('password=new\ncipher=');
  expect(options({ 'value password': 'new' }, ['value password'])).toBe('password=SECRET');
  expect(options({ 'value password': 'new', 'remove password': '1' })).toBe('password=');
});

test('problems are marked on the lines that they cite', () => {
  expect(
    lineProblems({ problems: ['ha/fence.cfg.new: lines 1 and 3: bad'], warnings: ['n1 has no device', 'f: line 2: odd'] }),
  ).toEqual([
    { line: 1, severity: 'error', message: 'bad' },
    { line: 3, severity: 'error', message: 'bad' },
    { line: 2, severity: 'warning', message: 'odd' },
  ]);
});

test('a problem outweighs the reported power state', () => {
  const probe = { node: 'n1', level: 1, device: 'pdu', agent: 'a' };
  expect(resultOf({ ...probe, power: 'off', problem: 'wrong machine' })).toEqual({ tone: 'bad', text: 'wrong machine' });
  expect(resultOf({ ...probe, power: 'unknown', problem: '' }).text).toBe('not testable');
  expect(resultOf(probe).text).toBe('not tested yet');
});

import { expect, test } from 'vitest';
import { formOf, moveTarget, summaryOf, updateOf, type Rule } from '../../main/ts/pages/firewall/rule';
import { effective } from '../../main/ts/pages/firewall/scope';

const RULE: Rule = { pos: 1, enable: 1, type: 'in', action: 'DROP', proto: 'tcp', dport: '22', source: '+bad', digest: 'ab' };

test('an update removes the fields that the form hides', () => {
  const values = { type: 'in', action: 'DROP', macro: 'SSH', source: '+bad', enable: '1' };
  expect(updateOf(RULE, values)).toEqual({ macro: 'SSH', delete: 'proto,dport', digest: 'ab' });
  expect(updateOf(RULE, { type: 'group', group: 'web', enable: '0' })).toEqual({
    type: 'group',
    action: 'web',
    enable: '0',
    delete: 'source,proto,dport',
    digest: 'ab',
  });
  expect(formOf({ ...RULE, type: 'group', action: 'web' })).toMatchObject({ group: 'web', action: 'ACCEPT' });
});

test('a rule is summarized and moved', () => {
  expect(summaryOf(RULE)).toBe('IN DROP tcp, port 22 from +bad');
  expect([moveTarget(1, 0), moveTarget(1, 2)]).toEqual([0, 3]);
});

test('an invalid flag has its default, except enable', () => {
  const flag = (name: string) => ({ name, label: '', fallback: '0' });
  expect([undefined, 0, 5, 'yes'].map((value) => effective(flag('enable'), value))).toEqual(['0', '0', '1', '1']);
  expect(effective(flag('radv'), 'yes')).toBe('0');
});

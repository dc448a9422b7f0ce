import { expect, test } from 'vitest';
import { changedOptions, checkOptions, nodeValues, optionsOf, parseOptions, withPriorities } from '../../main/ts/pages/ha/forms';
import { overviewOf, verdictOf, type StatusEntry } from '../../main/ts/pages/ha/status';

const WEB = { sid: 'ocf:web', type: 'ocf', digest: 'd' };

function status({
  quorate = 1,
  state = 'started',
  arming = 'armed',
  fencing = 'device',
  summary = 'armed (failed nodes are fenced)',
  master = 'n1 (active)',
} = {}): StatusEntry[] {
  return [
    { type: 'quorum', quorate },
    { type: 'master', node: 'n1', status: master },
    { type: 'fencing', 'armed-state': arming, status: summary },
    { type: 'lrm', node: 'n1', state: 'online', fencing },
    { type: 'lrm', node: 'n2', state: 'online', fencing: 'none' },
    { type: 'service', sid: 'ocf:web', node: 'n1', state, crm_state: 'started' },
  ];
}

test.for([
  [{}, 'good', 'manages 1 resource'],
  [{ state: 'error' }, 'bad', '1 resource has failed'],
  [{ state: 'stale', quorate: 0 }, 'warn', 'stale'],
  [{ arming: 'disarming' }, 'warn', 'Do not interrupt'],
  [{ arming: 'disarmed', state: 'freeze' }, 'warn', 'is disarmed'],
  [{ fencing: 'none' }, 'warn', 'n1 cannot be fenced'],
  [{ fencing: 'none', state: 'stopped', summary: 'unavailable (x)' }, 'warn', 'No node can be fenced'],
  [{ master: 'n1 (active): ha/rules.cfg: line 2: x' }, 'warn', 'reports a problem'],
] as const)('the verdict for %o is %s', ([options, tone, text]) => {
  const verdict = verdictOf(overviewOf(status(options), [WEB]));
  expect(verdict.tone).toBe(tone);
  expect(verdict.text).toContain(text);
});

test('a resource is listed before it is planned and after it was removed', () => {
  const { services } = overviewOf(status(), [{ ...WEB, sid: 'ocf:new', errors: { state: 'unknown state' } }]);
  expect(services).toMatchObject([
    { sid: 'ocf:new', state: 'queued', problems: ['unknown state'] },
    { sid: 'ocf:web', state: 'started', config: undefined },
  ]);
});

test('only changed options are sent, and a removed one is empty', () => {
  const before = optionsOf({ ...WEB, comment: 'text', ...{ agent: 'a:b', ip: '1', nic: 'x' } });
  expect(changedOptions(before, parseOptions('agent=a:b\n\n ip=2=3\n'))).toEqual({ ip: '2=3', nic: '' });
});

test('a mistake in the options is named', () => {
  expect(checkOptions('a=1\nb=2')).toBe('');
  expect(checkOptions('a 1')).toContain('KEY=VALUE');
  expect(checkOptions('a=1\na=2')).toContain('twice');
  expect(checkOptions('state=x')).toContain('OCF_RESKEY_state');
  expect(checkOptions('agent=x', ['agent'])).toContain('its own field');
});

test('node priorities survive the form', () => {
  expect(withPriorities({ strict: '1', ...nodeValues('n1:2,n2') })).toEqual({ strict: '1', nodes: 'n1:2,n2' });
  expect(withPriorities({ affinity: 'positive' })).toEqual({ affinity: 'positive' });
});

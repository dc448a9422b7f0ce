import assert from 'node:assert/strict';
import { test } from 'node:test';
import { isAsWanted, ofDevices, ofFinding, ofHealth, ofNodes, ofQuorum, ofServices } from '../../main/resources/page/verdict.mjs';

const service = (request_state, state, problem) => ({ type: 'service', request_state, state, problem });

test('the first sentence says how many more failures the cluster stands', () => {
  const quorate = { quorate: true, reason: '', tolerated: 1, fatal: [] };
  assert.deepEqual(ofQuorum(quorate), { kind: 'good', text: 'Quorate. The cluster tolerates the failure of any one node.' });
  assert.match(ofQuorum({ ...quorate, tolerated: 2 }).text, /failure of any 2 nodes\./);
  assert.deepEqual(ofQuorum({ ...quorate, tolerated: 0, fatal: ['n1', 'n2'] }),
    { kind: 'warn', text: 'Quorate, but quorum is lost if n1 or n2 fails.' });
  assert.deepEqual(ofQuorum({ ...quorate, quorate: false, reason: '1 of 3 is present' }),
    { kind: 'bad', text: 'Not quorate: 1 of 3 is present.' });
});

test('a node that cannot store changes is not shown as healthy', () => {
  const quorate = { quorate: true, reason: '', tolerated: 0, fatal: ['n1', 'n3'], blocked: ['changes on n2'] };
  assert.deepEqual(ofQuorum(quorate), { kind: 'warn', text: 'Quorate, but changes stop on all nodes if n1 or n3 fails.' });
  assert.equal(ofQuorum({ ...quorate, fatal: [] }).kind, 'bad');
  assert.deepEqual(ofNodes([{ type: 'node', name: 'n2', online: 1, problems: [{ message: 'the disk is full' }] }]),
    { kind: 'bad', text: 'The cluster file system has a problem on n2.' });
});

test('nodes that are missing are named', () => {
  const node = (name, online) => ({ type: 'node', name, online });
  assert.equal(ofNodes([{ type: 'cluster' }, node('n1', 1), node('n2', 1)]).text, 'All 2 nodes are online.');
  assert.equal(ofNodes([node('n1', 1), node('n2', 0)]).text, '1 of 2 nodes is online; n2 is offline.');
});

test('a service is as wanted if it is in the state that was asked for, without a problem', () => {
  assert.ok(isAsWanted(service('started', 'started')));
  assert.ok(isAsWanted(service('disabled', 'stopped')));
  assert.ok(isAsWanted(service('ignored', 'started')));
  assert.ok(!isAsWanted(service('started', 'fence')));
  assert.ok(!isAsWanted(service('started', 'started', 'no node')));
  assert.equal(ofServices([service('started', 'started'), service('started', 'error')]).kind, 'bad');
});

test('services of a node that nothing can fence would stay there', () => {
  const status = fencing => [{ type: 'lrm', state: 'online', node: 'n1', fencing }, { type: 'lrm', state: 'online', node: 'n2', fencing: 'none' },
    { ...service('started', 'started'), node: 'n1' }];
  assert.equal(ofServices(status('watchdog')).kind, 'good');
  assert.deepEqual(ofServices(status('none')), { kind: 'warn', text: '1 service in the requested state, but n1 cannot be fenced.' });
});

test('a device that nobody has asked yet has no problem', () => {
  assert.equal(ofDevices([{ device: 'pdu' }]).kind, 'good');
  assert.equal(ofDevices([{ device: 'pdu', time: 1, problem: 'no route' }]).kind, 'bad');
  assert.equal(ofDevices([]).kind, 'good');
});

test('the summary is green only without warnings and critical findings', () => {
  const report = (...severities) => ({ findings: severities.map(severity => ({ severity })) });
  assert.deepEqual(ofHealth(report('info')), { kind: 'good', text: 'No problems found.' });
  assert.deepEqual(ofHealth(report('warning', 'info')), { kind: 'warn', text: '1 warning.' });
  assert.deepEqual(ofHealth(report('critical', 'warning', 'warning')), { kind: 'bad', text: '1 critical problem and 2 warnings.' });
});

test('a finding names its check and nodes, and whether it is stale', () => {
  assert.deepEqual(ofFinding({ severity: 'warning', check: 'ha', nodes: ['n1', 'n2'], message: 'm', stale: 1 }),
    { kind: 'warn', text: 'ha on n1 and n2 (stale): m' });
  assert.deepEqual(ofFinding({ severity: 'info', check: 'links', nodes: [], message: 'm', stale: 0 }), { kind: undefined, text: 'links: m' });
});

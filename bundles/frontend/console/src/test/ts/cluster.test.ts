import { describe, expect, test } from 'vitest';
import type { Resource, StatusEntry } from '../../main/ts/api/resources';
import { connectionsOf, latency, type Cell, type MatrixRow } from '../../main/ts/pages/cluster/connections';
import { describeQuorum, overrideOf, type Explanation } from '../../main/ts/pages/cluster/explanation';
import {
  checkJoinInformation,
  formatJoinInformation,
  joinCommand,
  joinParams,
  parseJoinInformation,
} from '../../main/ts/pages/cluster/joining';
import { labelPlace, layoutOf, shortName } from '../../main/ts/pages/cluster/layout';
import { totalsOf } from '../../main/ts/pages/summary/totals';
import { verdictOf, type Finding, type Observations } from '../../main/ts/pages/summary/verdict';

const cell = (node: string, more: Partial<Cell> = {}): Cell => ({
  node,
  link: 0,
  connected: 1,
  used: 1,
  mtu: 1500,
  roundtrip: 100,
  jitter: 0,
  loss: 0,
  ...more,
});

function pair(there: Cell[], back: Cell[], telling: MatrixRow['telling'] = 'tells') {
  return connectionsOf({
    findings: [],
    nodes: [
      { node: 'a', telling: 'tells', links: there },
      { node: 'b', telling, links: back },
    ],
  });
}

const QUORATE: Explanation = {
  quorate: true,
  reason: '',
  present: 3,
  required: 2,
  expected: 3,
  sources: [],
  tolerated: 1,
  fatal: [],
  blocked: [],
  remedies: [],
};

describe('connections', () => {
  test('take the worse value of the two directions', () => {
    expect(pair([cell('b', { mtu: 9000, loss: 0.2 })], [cell('a', { roundtrip: 300 })])).toMatchObject([
      { state: 'lossy', mtu: 1500, roundtrip: 300, loss: 0.2, used: true },
    ]);
  });

  test('are slow above 5 ms', () => {
    expect(pair([cell('b')], [cell('a', { roundtrip: 5000 })])).toMatchObject([{ state: 'up' }]);
    expect(pair([cell('b')], [cell('a', { roundtrip: 2_080_000 })])).toMatchObject([
      { state: 'slow', roundtrip: 2_080_000, used: true },
    ]);
  });

  test('have no latency while they are down', () => {
    const down = { connected: 0, loss: 1 };
    expect(pair([cell('b', down)], [cell('a', down)])).toMatchObject([{ state: 'down', roundtrip: undefined, loss: 1 }]);
    expect(pair([cell('b', down)], [cell('a')])).toMatchObject([{ state: 'one-way' }]);
  });

  test('without measurements follow the membership', () => {
    const plain = [{ node: 'b', link: 0, connected: 1 }];
    expect(pair(plain, [], 'silent')).toMatchObject([{ state: 'up', measured: false }]);
    expect(pair(plain, [], 'absent')).toMatchObject([{ state: 'down', offline: true }]);
  });

  test('between nodes that do not report are unknown', () => {
    const nodes: MatrixRow[] = [
      { node: 'a', telling: 'tells', links: [cell('b'), cell('c')] },
      { node: 'b', telling: 'silent', links: [] },
      { node: 'c', telling: 'silent', links: [] },
    ];
    expect(connectionsOf({ nodes, findings: [] }).map(({ state }) => state)).toEqual(['up', 'up', 'unknown']);
  });

  test('show their latency in milliseconds', () => {
    expect([87.4, 1234, 250_000].map(latency)).toEqual(['0.087 ms', '1.23 ms', '250 ms']);
  });
});

describe('the topology', () => {
  test.for([2, 3, 4, 5, 6, 17, 32])('keeps %i nodes apart and inside the picture', (number) => {
    const { places, viewBox } = layoutOf(number, 14);
    const [left, top, width, height] = viewBox.split(' ').map(Number);
    for (const [index, { x, y, label }] of places.entries()) {
      expect(Math.min(label.x - left, left + width - label.x, label.y - top, top + height - label.y)).toBeGreaterThan(10);
      places.slice(index + 1).forEach((other) => expect(Math.hypot(other.x - x, other.y - y)).toBeGreaterThan(24));
    }
  });

  test.for([3, 4])('keeps the labels of the lines between %i nodes apart', (number) => {
    const { places } = layoutOf(number, 2);
    const labels = places.flatMap((from, index) => places.slice(index + 1).map((to) => labelPlace(from, to)));
    const overlapping = labels.filter((one) =>
      labels.some((other) => other !== one && Math.abs(one.x - other.x) < 60 && Math.abs(one.y - other.y) < 20),
    );
    expect(overlapping).toEqual([]);
  });

  test('keeps the end of a long name', () => {
    expect(shortName('hypervisor-rack4-node17')).toBe('hypervi…node17');
  });
});

describe('the verdict', () => {
  const status = (quorate: number, online: number): StatusEntry[] => [
    { type: 'cluster', name: 'lab', quorate },
    { type: 'node', name: 'b', online },
  ];
  const finding = (severity: string): Finding => ({ severity, check: 'ha', nodes: [], message: '', remedy: '', stale: 0 });
  const healthy: Observations = {
    status: status(1, 1),
    findings: [finding('info')],
    connections: pair([cell('b')], [cell('a')]),
    quorum: QUORATE,
    unknown: [],
  };

  test('is good despite notes', () => {
    expect(verdictOf(healthy)).toEqual({
      tone: 'good',
      title: 'Cluster lab is healthy',
      details: ['Quorate, and tolerates the failure of any one node.'],
    });
  });

  test.for<[string, string, Partial<Observations>]>([
    ['warn', 'Node b is offline.', { status: status(1, 0) }],
    ['warn', 'Link 0 is down on 1 connection.', { connections: pair([cell('b', { connected: 0 })], [cell('a')]) }],
    ['warn', 'Packets are being lost on 1 connection.', { connections: pair([cell('b', { loss: 0.3 })], [cell('a')]) }],
    ['warn', 'The checks report 1 warning.', { findings: [finding('warning')] }],
    ['warn', 'The console cannot read the links.', { unknown: ['the links'] }],
    ['bad', 'The checks report 1 critical problem.', { findings: [finding('critical')] }],
    ['bad', 'Not quorate: the cluster is read-only.', { quorum: { ...QUORATE, quorate: false } }],
  ])('is %s for a single source: %s', ([tone, detail, change]) => {
    const verdict = verdictOf({ ...healthy, ...change });
    expect([verdict.tone, verdict.details[0]]).toEqual([tone, detail]);
  });

  test('does not blame the links for an offline node', () => {
    const connections = pair([cell('b', { connected: 0 })], [], 'absent');
    expect(verdictOf({ ...healthy, status: status(0, 0), connections, quorum: undefined })).toEqual({
      tone: 'bad',
      title: 'Cluster lab has no quorum',
      details: ['Node b is offline.'],
    });
  });
});

test('a shared storage counts once, and a template is no guest', () => {
  const storage = (name: string, node: string, shared: number, status = 'available') =>
    ({ type: 'storage', id: `${node}/${name}`, storage: name, node, shared, status, disk: 1, maxdisk: 10 }) as Resource;
  const others = [
    { type: 'node', node: 'a', status: 'online' },
    { type: 'node', node: 'b', status: 'offline' },
    { type: 'qemu', status: 'running' },
    { type: 'qemu', status: 'stopped', template: 1 },
  ] as Resource[];
  expect(
    totalsOf([
      ...others,
      storage('nfs', 'b', 1, 'unknown'),
      storage('nfs', 'a', 1),
      storage('local', 'a', 0),
      storage('local', 'b', 0),
    ]),
  ).toEqual({
    nodes: { all: 2, online: 1 },
    guests: { all: 1, running: 1, stopped: 0 },
    storage: { all: 3, available: 2, used: 2, size: 20 },
  });
});

describe('the quorum', () => {
  test('names the nodes that must not fail', () => {
    expect(describeQuorum({ ...QUORATE, tolerated: 0, fatal: ['a', 'b'] })).toEqual({
      tone: 'warn',
      text: 'Quorate, but changes stop if a or b fails.',
    });
  });

  test('is bad if no change can be stored', () => {
    expect(describeQuorum({ ...QUORATE, tolerated: 0, blocked: ['writes'] }).tone).toBe('bad');
  });

  test('offers only an override as a command', () => {
    expect(['start or connect b', 'pvecm expected 1, only if'].map(overrideOf)).toEqual([undefined, 'pvecm expected 1']);
  });
});

describe('join information', () => {
  const fingerprint = Array(32).fill('A0').join(':');

  test.for(['10.0.0.1:8006', '[fd00::1]:8006'])('is read back for %s', (address) => {
    const information = { address, fingerprint, token: '-x_1' };
    expect(parseJoinInformation(formatJoinInformation(information))).toEqual(information);
  });

  test('can be the output of pvecm token', () => {
    const information = `Run this to add a node:\npvecm --home DIR add h:1 --fingerprint\n${fingerprint} --token t\n`;
    expect(checkJoinInformation(information)).toBe('');
    expect(joinParams({ method: 'token', information, link0: 'x', link1: '' })).toEqual({
      hostname: 'h:1',
      fingerprint,
      token: 't',
      link0: 'x',
    });
  });

  test('is refused if it is incomplete, or has options that would be ignored', () => {
    expect(checkJoinInformation(`pvecm add h --fingerprint ${fingerprint}`)).toContain('not complete');
    expect(checkJoinInformation(`pvecm add h --fingerprint ${fingerprint} --token t --link0 x`)).toContain('Remove the options');
  });

  test('never shows the password', () => {
    expect(joinCommand({ method: 'password', hostname: 'h', fingerprint: 'F', password: 'secret', force: '1' })).toBe(
      'pvecm add h --force --fingerprint F',
    );
  });
});

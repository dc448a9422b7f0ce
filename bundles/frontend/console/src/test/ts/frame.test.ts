import { expect, test } from 'vitest';
import { link, parseAddress } from '../../main/ts/frame/links';
import { buildTree, visibleLines, type View } from '../../main/ts/frame/tree';

const RESOURCES = [
  { type: 'qemu', vmid: 1000, node: 'n2', pool: 'web' },
  { type: 'lxc', vmid: 200, node: 'n2', name: 'db' },
  { type: 'qemu', vmid: 300, node: 'removed' },
  { type: 'node', node: 'n10' },
  { type: 'node', node: 'n2' },
  { type: 'pool', pool: 'web' },
];

const outline = (view: View) =>
  visibleLines(buildTree(RESOURCES, view), () => true).map(({ level, branch }) => `${level} ${branch.label}`);

test('each view arranges all guests, also those of an unknown node', () => {
  expect(outline('server')).toEqual(['1 Datacenter', '2 n2', '3 200 (db)', '3 1000', '2 n10', '2 300', '2 web']);
  expect(outline('pool')).toEqual(['1 Datacenter', '2 web', '3 1000', '2 200 (db)', '2 300']);
  expect(outline('folder').filter((line) => line.startsWith('2'))).toEqual([
    '2 Nodes',
    '2 Virtual machines',
    '2 Containers',
    '2 Pools',
  ]);
});

test('an address carries any name', () => {
  const address = parseAddress(link(['pool', 'a/b?c'], 'resources', { path: 'x?y&z' }));
  expect(address).toMatchObject({ subject: ['pool', 'a/b?c'], page: 'resources' });
  expect(address.query.get('path')).toBe('x?y&z');
});

test.for([
  ['', ''],
  ['#/services', 'ha'],
  ['#/quorum', 'quorum'],
  ['#/constructor', 'constructor'],
  ['#/%zz', '%zz'],
])('the address "%s" is a page of the datacenter', ([hash, page]) => {
  expect(parseAddress(hash)).toMatchObject({ subject: ['datacenter'], page });
});

import assert from 'node:assert/strict';
import { test } from 'node:test';
import { paced } from '../../main/resources/page/live.mjs';
import { route, VIEWS } from '../../main/resources/page/route.mjs';
import { has, isRead } from '../../main/resources/page/views/log.mjs';

test('the address names the view', () => {
  assert.equal(route('#/nodes'), 'nodes');
  assert.deepEqual(['', '#', '#/nothing', '#/toString'].map(route), Array(4).fill('summary'));
  Object.values(VIEWS).forEach(view => assert.ok(view.title && view.commands.length > 0));
});

test('many events at once are one more reading, when the gap is over', async () => {
  let readings = 0;
  const gaps = [];
  const read = paced(async () => { readings += 1; }, 1000, over => gaps.push(over));
  const first = read();
  read();
  read();
  assert.equal(readings, 1);
  gaps.shift()();
  await first;
  assert.equal(readings, 2);
  assert.equal(gaps.length, 1);
});

test('an entry of the log is found by words in any of its columns', () => {
  const entry = { node: 'n1', user: 'root@pam', tag: 'rest', msg: 'GET version: 200' };
  assert.ok(has(entry, ''));
  assert.ok(has(entry, 'VERSION n1'));
  assert.ok(!has(entry, 'version n2'));
});

test('the summary leaves out what its own reading left in the log', () => {
  const entry = msg => ({ tag: 'rest', msg });
  assert.ok(isRead(entry('GET cluster/log: 200')) && isRead(entry('104 more, the last: GET cluster/status: 200')));
  assert.ok(!isRead(entry('POST cluster/ha/maintenance: 200')) && !isRead({ tag: 'shell', msg: 'GET x' }));
});

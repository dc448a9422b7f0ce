import { expect, test } from 'vitest';
import { blobOf, fileLink, isPrivate } from '../../main/ts/pages/files/files';
import { sidesOf, withoutLocks, type Change, type Changed } from '../../main/ts/pages/files/history';
import { mergeEdits } from '../../main/ts/pages/files/merge';
import { withNextVersion } from '../../main/ts/pages/files/version';

const BASE = 'one\ntwo\nthree\nfour\nfive\n';

test.for([
  ['ONE\ntwo\nthree\nfour\nfive\n', `${BASE}six\n`, 'ONE\ntwo\nthree\nfour\nfive\nsix\n'],
  ['two\nthree\nfour\nFIVE\n', 'one\ntwo\n3\nfour\nfive\n', 'two\n3\nfour\nFIVE\n'],
  ['ONE\ntwo\nthree\nfour\nfive', 'ONE\ntwo\nthree\nfour\nfive\n', 'ONE\ntwo\nthree\nfour\nfive'],
  [`\uFEFFzero\r\n${BASE}`, 'one\ntwo\nthree\n4\nfive\n', '\uFEFFzero\r\none\ntwo\nthree\n4\nfive\n'],
  ['one\n2\nthree\nfour\nfive\n', 'one\nII\nthree\nfour\nfive\n', undefined],
  [`${BASE}mine\n`, `${BASE}theirs\n`, undefined],
  ['', 'one\ntwo\n3\nfour\nfive\n', undefined],
])('two edits are combined unless they overlap: %j and %j', ([mine, theirs, merged]) => {
  expect(mergeEdits(BASE, mine, theirs)).toBe(merged);
  expect(mergeEdits(BASE, theirs, mine)).toBe(merged);
});

test('config_version is raised unless the user has raised it', () => {
  const file = (version: string) => `totem {\r\n  # config_version: 1\r\n  config_version: ${version}\r\n}\r\n`;
  expect(withNextVersion(file('7'), file('7'))).toBe(file('8'));
  expect(withNextVersion(file('3'), file('9007199254740993'))).toBe(file('9007199254740994'));
  expect(withNextVersion(file('20'), file('7'))).toBe(file('20'));
  expect(withNextVersion(file('7x'), file('7'))).toBe(file('7x'));
});

test('a change is compared with the version before it', () => {
  const change = (version: string, kind: Changed['kind'], path = 'a'): Change => ({
    version,
    time: 0,
    node: 'n1',
    entries: [{ path, kind, directory: 0 }],
  });
  const changes = [change('9', 'added'), change('7', 'removed'), change('5', 'changed'), change('2', 'changed')];
  expect(changes.map(({ version }) => sidesOf(changes, 'a', version))).toEqual([
    { before: null, after: '9' },
    { before: '5', after: null },
    { before: '2', after: '5' },
    { before: undefined, after: '2' },
  ]);
  expect(sidesOf(changes, 'a', '1')).toEqual({ before: undefined, after: '1' });

  const lock = change('10', 'added', 'priv/lock/file-a');
  expect(withoutLocks([lock, ...changes], '')).toEqual(changes);
  expect(withoutLocks([lock], 'priv/lock')).toEqual([lock]);
});

test('paths and bytes are kept', async () => {
  expect(fileLink('a b/c&d#')).toBe('#/datacenter/files?path=a+b%2Fc%26d%23');
  expect(['priv', 'nodes/n1/priv/x', 'private', 'a/priv'].map(isPrivate)).toEqual([true, true, false, false]);
  const blob = blobOf({ content: 'AP8K', encoding: 'base64', size: 3, digest: '' });
  expect([...new Uint8Array(await blob.arrayBuffer())]).toEqual([0, 255, 10]);
});

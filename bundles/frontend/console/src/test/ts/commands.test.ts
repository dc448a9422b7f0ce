import { execFileSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { command, pvesh, shellCommand } from '../../main/ts/api/commands';
import { route } from '../../main/ts/api/http';

test('a real shell receives every argument unchanged', () => {
  const words = ['plain', '', "it's", '$(echo x) `y` \\ "z"', 'a\nb', '*', '~', '#', 'ü;&|'];
  const output = execFileSync('sh', ['-c', command(['printf', '%s\\0', ...words])], { encoding: 'utf8' });
  expect(output.split('\0').slice(0, -1)).toEqual(words);
});

test('options without a value are omitted, and a leading hyphen stays a value', () => {
  expect(command(['qm', 'set', 100], { name: undefined, description: '--help', cores: 2 })).toBe(
    'qm set 100 --description=--help --cores 2',
  );
});

test('pvesh commands hide secrets', () => {
  const params = { userid: 'ann@pve', password: 'hidden', token: 'hidden' };
  expect(pvesh({ method: 'POST', path: route`access/${'a b'}`, params }, ['password', 'token'])).toBe(
    "pvesh create '/access/a b' --userid ann@pve --password --token SECRET",
  );
});

test('shell commands are quoted for Gogo and then for the system shell', () => {
  expect(shellCommand('tree:mkdir', "a'b $c")).toBe(String.raw`quorate shell -c 'tree:mkdir a\'\''b\ \$c'`);
  expect(shellCommand('ha:status')).toBe('quorate shell -c ha:status');
  expect(shellCommand('tree:cat', 'my $file')).toBe(`quorate shell -c 'tree:cat '\\''my $file'\\'''`);
});

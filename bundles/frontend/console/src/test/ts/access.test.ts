import { expect, test } from 'vitest';
import { edited, expiryDate, expirySeconds, lockOf, pveum, realmOf, stateOf } from '../../main/ts/pages/access/accounts';
import { privilegeRows } from '../../main/ts/pages/access/privileges';
import { qrDrawing, randomSecret, totpUri } from '../../main/ts/pages/access/totp';

test('an expiry date is the start of a local day', () => {
  expect(expirySeconds('2030-12-31')).toBe(new Date(2030, 11, 31).getTime() / 1000);
  expect(expiryDate(expirySeconds('2030-12-31'))).toBe('2030-12-31');
  expect(expirySeconds('')).toBe(0);
  expect(expiryDate(0)).toBe('');
});

test.for(['2030-02-30', '31.12.2030', '1969-01-01', '2030-13-01', 'never'])('%s is no expiry date', (text) => {
  expect(expirySeconds(text)).toBeUndefined();
});

test('an expiry time that is no date is shown as it is stored', () => {
  expect(expiryDate('soon')).toBe('soon');
  expect(expiryDate(9e15)).toBe('9000000000000000');
});

test('an edit sends only what changed, so that an expiry time is not rounded to its day', () => {
  const initial = { comment: 'old', email: 'a@b', expire: '2030-12-31' };
  expect(edited(initial, { ...initial, comment: '', firstname: '' })).toEqual({ comment: '' });
  expect(edited(initial, { ...initial, expire: '' })).toEqual({ expire: 0 });
});

test('an account is active unless it is disabled or has expired', () => {
  const states = [{}, { enable: 0, expire: 1 }, { enable: 1, expire: 100 }, { expire: 101 }];
  expect(states.map((one) => stateOf(one, 100).text)).toEqual(['Active', 'Disabled', 'Expired', 'Active']);
});

test('a lock of all factors ends by itself, and that of TOTP does not', () => {
  const enrollment = { userid: 'a@pve', entries: [], 'tfa-locked-until': 100 };
  expect(lockOf(enrollment, 99)).toContain('All factors');
  expect(lockOf(enrollment, 100)).toBe('');
  expect(lockOf({ ...enrollment, 'totp-locked': 1 }, 100)).toBe('TOTP is locked');
});

test('the realm follows the last @, and commands are quoted', () => {
  expect(realmOf('ann@example.org@pve')).toBe('pve');
  expect(pveum('user add', ['a$b@pve'], { comment: 'x y' })).toBe("pveum user add 'a$b@pve' --comment 'x y'");
});

test('effective privileges omit the paths that only inherit', () => {
  const audit = { 'VM.Audit': 1 };
  expect(privilegeRows({ '/': { ...audit, 'Sys.Audit': 0 }, '/vms': audit, '/vms/100': {}, '/pool/a/b': audit })).toEqual([
    { path: '/', text: 'Sys.Audit (this path only), VM.Audit' },
    { path: '/vms/100', text: 'None' },
  ]);
});

test('a TOTP secret is random, and a user name cannot change the URI', () => {
  expect(randomSecret()).toMatch(/^[A-Z2-7]{32}$/);
  expect(randomSecret()).not.toBe(randomSecret());
  expect(new URL(totpUri('a?secret=B#ü@pve', 'AAAA')).searchParams.getAll('secret')).toEqual(['AAAA']);
});

test('a QR code has a quiet zone around its finder patterns', () => {
  const { size, path } = qrDrawing('short');
  expect(size).toBe(29);
  expect(path).toMatch(/^M4 4h1v1h-1z/);
  expect(path).toContain('M24 4h');
  expect(path).not.toContain('M5 5h');
});

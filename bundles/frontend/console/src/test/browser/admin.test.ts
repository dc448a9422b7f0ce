/** Access control, plugins with their panels, and the timeline. */

import { createHmac } from 'node:crypto';
import { copyFile, mkdir, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openConsole, type Tab } from './support/browser';
import { cluster, run } from './support/nodes';

const EXAMPLE = 'org.quorate.example.rest';

/** Computes the code of RFC 6238 for a period of 30 seconds. */
function totp(secret: string, period: number): string {
  const bits = [...secret].map((letter) => 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567'.indexOf(letter).toString(2).padStart(5, '0'));
  const key = Buffer.from(
    bits
      .join('')
      .match(/.{8}/g)
      .map((byte) => parseInt(byte, 2)),
  );
  const counter = Buffer.alloc(8);
  counter.writeBigUInt64BE(BigInt(period));
  const hash = createHmac('sha1', key).update(counter).digest();
  return String((hash.readUInt32BE(hash[19] & 15) & 0x7fffffff) % 1e6).padStart(6, '0');
}

function shown(tab: Tab, label: string): Promise<string> {
  return tab.dialog.getByRole('group', { name: label, exact: true }).locator('code').innerText();
}

/** After a failed test, runs the commands that remove what it may have left. */
function afterFailure(...commands: string[]): void {
  onTestFinished(async ({ task }) => {
    for (const [name, ...args] of task.result?.state === 'fail' ? commands.map((line) => line.split(' ')) : []) {
      await cluster
        .node()
        .program(name, ...args)
        .catch(() => undefined);
    }
  });
}

test('a new user gets a role on a pool, enrolls TOTP, and uses an API token', async () => {
  afterFailure(
    'pveum user delete ann@pve',
    'pveum group delete staff',
    'pveum role delete Watcher',
    'pveum pool modify web --vms 100 --delete 1',
    'pveum pool delete web',
  );
  const root = await openConsole('datacenter/groups');
  await root.perform(root.button('Add group'), { Name: 'staff', Comment: '<b>Day shift</b>' });
  await root.go('datacenter/users');
  await root.button('Add user').click();
  await root.fill({ 'User name': 'ann', Password: 'abc', 'Repeat password': 'abc', staff: true, Expires: '2099-12-31' });
  await root.submit();
  await root.sees('has 3 bytes', root.dialog.locator('.field'));
  expect(await shown(root, 'Command line')).toMatch(/^pveum user add ann@pve --groups staff --expire \d+ --password$/);
  await root.inspect('add user');
  await root.fill({ Password: 'first-secret', 'Repeat password': 'first-secret' });
  await root.submit();
  await root.row(/ann@pve.*Active.*2099-12-31.*staff/).waitFor();
  await root.inspect('users');

  await root.go('datacenter/roles');
  await root.perform(root.button('Add role'), { Name: 'Watcher', 'VM.Audit': true });
  await root.row(/Watcher.*VM\.Audit/).waitFor();
  await root.inspect('roles');
  await root.go('datacenter/pools');
  await root.perform(root.button('Add pool'), { Name: 'web' });
  await root.row('web').getByRole('link').click();
  await root.perform(root.button('Add guests'), { 'Guest IDs': '100' });
  await root.row('100 (counter)').waitFor();
  await root.inspect('pool');
  await root.go('datacenter/permissions');
  await root.perform(root.button('Add permission'), { Path: '/pool/web', 'Grant to': 'group', Group: 'staff', Role: 'Watcher' });
  await root.row(/\/pool\/web.*staff.*Watcher/).waitFor();
  await root.inspect('permissions');

  const ann = await openConsole('datacenter/account', { user: 'ann@pve', password: 'first-secret', width: 400, dark: true });
  await ann.row(/\/pool\/web.*VM\.Audit/).waitFor();
  const own = { 'Your password': 'second-secret' };
  await ann.perform(ann.button('Change password'), {
    'Your password': 'first-secret',
    'New password': 'second-secret',
    'Repeat password': 'second-secret',
  });
  await ann.button('Add TOTP').click();
  const secret = await shown(ann, 'Secret');
  const period = Math.floor(Date.now() / 30_000);
  await ann.fill({ 'Device name': 'phone', 'Current code': totp(secret, period), ...own });
  expect(await shown(ann, 'Command line')).not.toMatch(new RegExp(`${secret}|second-secret`));
  await ann.screenshot('admin totp');
  await ann.checkAccessibility();
  await ann.submit();
  await ann.row(/TOTP.*phone.*Enabled/).waitFor();
  await ann.button('Add recovery keys').click();
  await ann.fill(own);
  await ann.submit();
  expect((await shown(ann, 'Recovery keys')).split('\n')).toHaveLength(10);
  await ann.button('Close', ann.dialog).click();

  await ann.page.getByRole('button', { name: 'Log out' }).click();
  await ann.login('ann@pve', 'second-secret');
  await ann.fill({ 'TOTP code or recovery key': totp(secret, period + 1) }); // each code works once
  await ann.submit();
  await ann.button('Add token').click();
  await ann.fill({ 'Token name': 'probe', 'Separate privileges': false });
  await ann.submit();
  const Authorization = (await shown(ann, 'HTTP header')).replace('Authorization: ', '');
  await ann.button('Close', ann.dialog).click();
  const status = async (path: string) =>
    (await ann.page.request.get(`${ann.url}api2/json/${path}`, { headers: { Authorization } })).status();
  expect(await status('nodes/n1/qemu/100/config')).toBe(200);
  expect(await status('cluster/status')).toBe(403);
  await ann.perform(ann.button('Remove', ann.row('Recovery keys')), own);
  await ann.row('Recovery keys').waitFor({ state: 'detached' });
  await ann.screenshot('admin account');
  await ann.checkAccessibility();

  // Two nodes, because each throttles a user after five failures.
  const urls = [ann.url, await cluster.node('n2').url()];
  for (let attempt = 0; attempt < 8; attempt++) {
    const form = { username: 'ann@pve', password: 'second-secret', otp: totp(secret, attempt) };
    await ann.page.request.post(`${urls[attempt % 2]}api2/json/access/ticket`, { form });
  }
  await root.go('datacenter/users?user=ann@pve');
  await root.sees('TOTP is locked', root.main);
  await root.inspect('user');
  await root.perform(root.button('Unlock'));
  await root.button('Unlock').waitFor({ state: 'detached' });

  await root.go('datacenter/users');
  await root.perform(root.button('Edit', root.row('ann@pve')), { Enabled: false });
  expect(await status('version')).toBe(401);
  await root.go('datacenter/tokens');
  await root.row(/ann@pve!probe.*User disabled/).waitFor();
  await root.inspect('tokens');

  for (const [address, text] of [
    ['tokens', 'probe'],
    ['permissions', 'staff'],
    ['pools?pool=web', 'counter'],
    ['pools', 'web'],
    ['roles', 'Watcher'],
    ['groups', '<b>Day shift</b>'],
    ['users', 'ann@pve'],
  ]) {
    await root.go(`datacenter/${address}`);
    await root.perform(root.button('Remove', root.row(text)));
    await root.row(text).waitFor({ state: 'detached' });
  }
});

/** Returns the JAR file of the example plugin, and a later version whose panel throws. */
async function exampleJars(): Promise<[string, string]> {
  const target = resolve('../../../integration-tests/examples/rest/target');
  const built = join(
    target,
    (await readdir(target)).find((name) => /^org\.quorate\.example\.rest-[\d.]+(-SNAPSHOT)?\.jar$/.test(name)),
  );
  const directory = await mkdtemp(join(tmpdir(), 'panel-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const [broken, manifest] = ['broken.jar', 'manifest'].map((name) => join(directory, name));
  await copyFile(built, broken);
  await mkdir(join(directory, 'panel'));
  await writeFile(join(directory, 'panel/main.js'), 'export default () => { throw new Error("<b>broken</b>"); };');
  await writeFile(manifest, 'Bundle-Version: 99.0.0\n');
  const jar = process.env.JAVA_HOME ? join(process.env.JAVA_HOME, 'bin/jar') : 'jar';
  await run(jar, ['--update', '--file', broken, '--manifest', manifest, '-C', directory, 'panel/main.js']);
  return [built, broken];
}

async function install(tab: Tab, jar: string): Promise<void> {
  await tab.button('Install plugin').click();
  await tab.dialog.getByLabel('JAR file').setInputFiles(jar);
  await tab.submit();
  await tab.sees(/The task (succeeded|failed)/, tab.dialog);
  expect(await tab.dialog.innerText()).toMatch(/The task succeeded[^]*updating \(3 of 3\)/);
  await tab.button('Close', tab.dialog).click();
}

test("a plugin's panel follows its installation, update, rollback and removal", async () => {
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') {
      await cluster
        .node()
        .shell(`plugin:remove ${EXAMPLE}`)
        .catch(() => undefined);
    }
  });
  const [built, broken] = await exampleJars();
  const tab = await openConsole('datacenter/plugins');
  await tab.button('Install plugin').click();
  await tab.submit();
  await tab.sees('Select the JAR file', tab.dialog.locator('.field'));
  await tab.inspect('install');
  await tab.button('Cancel', tab.dialog).click();
  await install(tab, built);
  await tab.sees('is active on 3 nodes.', tab.main);
  await tab.inspect('plugins');

  const entry = tab.page.getByRole('navigation', { name: 'Pages' }).getByRole('link', { name: 'Hello' });
  await entry.click();
  await tab.sees('3 of 3 nodes are online.', tab.main);
  await tab.button('Greet').click();
  await tab.sees('Hello World', tab.main);
  await tab.inspect('panel');

  // The open panel is replaced without a reload.
  await cluster.node().shell(`plugin:install ${broken}`);
  await tab.sees('The panel cannot start: <b>broken</b>', tab.main);
  expect(await tab.button('Greet').count()).toBe(0);

  await tab.go('datacenter/plugins');
  await tab.sees('Version 99.0.0 is active', tab.main);
  await tab.performTask(tab.button('Roll back'));
  await entry.click();
  await tab.sees('3 of 3 nodes are online.', tab.main);

  await tab.go('datacenter/plugins');
  await tab.performTask(tab.button('Remove'));
  await entry.waitFor({ state: 'detached' });
  await tab.go(`datacenter/panel-${EXAMPLE}`);
  await tab.sees(`The panel of ${EXAMPLE} is not available.`, tab.main);
});

test('the timeline is filtered by its address, and shows the cause of an event', async () => {
  // The setup has changed corosync.conf.
  const tab = await openConsole('datacenter/timeline?since=yesterday');
  await tab.sees('Enter an age', tab.main);
  await tab.main.getByLabel('Since').fill('7d');
  await tab.button('Apply').click();
  await tab.main.getByRole('table').waitFor();
  await tab.inspect('timeline');
  await tab.main.getByLabel('Type').fill('config.applied');
  await tab.main.getByLabel('Node').selectOption('n2');
  await tab.button('Apply').click();
  await tab.sees('quorate timeline --since 7d --node n2 --type config.applied', tab.main);
  await tab
    .row(/config\.applied.*n2.*config\.committed/)
    .last()
    .getByRole('link')
    .click();
  expect(tab.page.url()).toContain('?since=7d&node=n2&type=config.applied&event=');

  await tab.page.reload();
  const chain = tab.dialog.getByRole('list', { name: 'Chain of causes' });
  expect(await chain.innerText()).toMatch(/config\.committed[^]*corosync\.conf[^]*config\.applied on n2/);
  await tab.inspect('event');
  await tab.button('Close', tab.dialog).click();
  await tab.main.getByLabel('Severity').selectOption('error');
  await tab.button('Apply').click();
  await tab.sees('No event matches the filter.', tab.main);
});

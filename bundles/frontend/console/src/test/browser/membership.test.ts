/** Builds a cluster from two standalone nodes of its own. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFailed, onTestFinished, test } from 'vitest';
import { openConsole, type Tab } from './support/browser';
import { Node, QUORATE } from './support/nodes';

/** Polling the node's shell instead would start a JVM each time. */
function statusOf(url: string): Promise<number> {
  return new Promise((done, fail) => {
    get(url, { rejectUnauthorized: false }, (response) => done(response.resume().statusCode)).on('error', fail);
  });
}

/** Starts a node whose root password is `password-of-NAME`, and opens its console. */
async function standalone(name: string, address: string): Promise<{ node: Node; tab: Tab }> {
  const node = new Node(await mkdtemp(join(tmpdir(), `console-${name}-`)));
  const child = spawn(QUORATE, ['node', '--home', node.home, '--name', name, '--rest', `${address}:8006`], {
    stdio: 'ignore',
    env: { ...process.env, QUORATE_JAVA_OPTS: '-XX:TieredStopAtLevel=1' },
  });
  const exited = once(child, 'exit');
  let report = '';
  onTestFailed(() => console.log(report));
  onTestFinished(async () => {
    const state = child.exitCode ?? child.signalCode ?? 'none';
    child.kill();
    await exited;
    const log = await readFile(join(node.home, 'log/quorate.log'), 'utf8').catch(String);
    report = [`${name}, exit status before the cleanup: ${state}`, ...log.split('\n').slice(-40)].join('\n');
    await rm(node.home, { recursive: true });
  });
  const url = `https://${address}:8006/`;
  await expect.poll(() => statusOf(`${url}api2/json/access/domains`), { timeout: 200_000 }).toBe(200);
  const password = `password-of-${name}`;
  await node.shell('pveum:passwd root@pam', `${password}\n`);
  return { node, tab: await openConsole('datacenter/summary', { url, password }) };
}

/** The node's new ticket key ends the session. The test's browser accepts the new certificate without a reload. */
async function logInAgain(tab: Tab, password: string): Promise<void> {
  await tab.dialog.getByLabel('Realm').waitFor();
  await tab.fill({ Password: password });
  await tab.submit();
  await tab.sees('The task succeeded.', tab.dialog);
  await tab.button('Close', tab.dialog).click();
}

test('a cluster is created, and a node joins and leaves it', { timeout: 600_000 }, async () => {
  const [{ node, tab: first }, { tab: second }] = await Promise.all([
    standalone('alpha', '127.0.77.1'),
    standalone('beta', '127.0.77.2'),
  ]);
  await first.sees('This standalone node', first.main);
  await first.go('datacenter/quorum');
  await first.main.getByRole('link', { name: 'Create or join a cluster' }).click();
  await first.button('Create cluster').waitFor();
  await first.checkAccessibility();
  await first.performTask(first.button('Create cluster'), { 'Cluster name': 'trial', 'Link 0': '127.0.77.1' });
  await first.button('Join information').click();
  await first.submit();
  const information = await first.dialog.getByRole('group', { name: 'Join information' }).locator('code').innerText();
  await first.screenshot('join information');
  await first.button('Close', first.dialog).click();

  await second.go('datacenter/cluster');
  await second.button('Join cluster').click();
  const fingerprint = /--fingerprint (\S+)/.exec(information)[1];
  await second.fill({
    'Join with': 'password',
    Member: '127.0.77.1',
    Fingerprint: fingerprint,
    Password: 'wrong',
    'Link 0': '127.0.77.2',
  });
  await second.submit();
  await second.sees(/The task failed.*authentication failure/, second.dialog);
  await second.button('Close', second.dialog).click();

  await second.button('Join cluster').click();
  expect(await second.dialog.getByLabel('Link 0').inputValue()).toBe('127.0.77.2');
  await second.fill({ 'Join with': 'token', 'Join information': information.slice(0, 60) });
  await second.submit();
  await second.sees('This is not complete join information.', second.dialog);
  await second.fill({ 'Join information': information });
  await second.checkAccessibility();
  await second.screenshot('join form');
  await second.submit();
  await second.sees('Log in as a user of the cluster.', second.dialog);
  await second.screenshot('joining');
  await logInAgain(second, 'password-of-alpha');
  await second.sees('Cluster trial', second.main);
  await first.row(/beta.*online\s*2\s*1\s*127\.0\.77\.2/).waitFor();

  await second.button('Leave cluster').click();
  await second.fill({ 'Node name': 'beta' });
  await second.submit();
  await logInAgain(second, 'password-of-alpha');
  await second.sees('beta is standalone', second.main);
  await first.row('127.0.77.2').waitFor({ state: 'detached' });

  // A node that was added and never started is removed from the other side.
  await node.program('pvecm', 'addnode', 'gamma', '--link0', '127.0.77.3');
  await first.perform(first.button('Remove', first.row('127.0.77.3')), { 'Node name': 'gamma' });
  await first.row('127.0.77.3').waitFor({ state: 'detached' });
});

/** Builds a cluster from two standalone nodes of its own. */

import { expect, test } from 'vitest';
import type { Tab } from './support/browser';
import { standalone } from './support/standalone';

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

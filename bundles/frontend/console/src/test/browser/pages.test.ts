/** Visits the pages that the menus offer. */

import { expect, onTestFinished, test } from 'vitest';
import { openConsole } from './support/browser';
import { AUDITOR, cluster } from './support/nodes';
import { expectNoFailure, visitAll } from './support/pages';

const SUBJECTS = ['datacenter', 'node/n1', 'guest/100', 'storage/n1/demo'];

test.for([
  { width: 1400, dark: false, subjects: SUBJECTS },
  { width: 400, dark: true, subjects: SUBJECTS },
])('the pages are accessible at $width pixels', async ({ subjects, ...options }) => {
  const tab = await openConsole('datacenter', options);
  await visitAll(tab, subjects, async (address) => {
    await tab.screenshot(`${options.width} ${address}`);
    await expectNoFailure(tab, address);
    await tab.checkAccessibility();
  });
});

test('a read-only user sees no error and is offered no change', async () => {
  const tab = await openConsole('datacenter', AUDITOR);
  const changes =
    /^(Add|Create|Edit|Remove|Delete|Start|Stop|Shut down|Reboot|Migrate|Commit|Save|Install|Leave|Restore|Upload|Clone|Resize|Detach)\b/;
  const visited = await visitAll(tab, SUBJECTS, async (address) => {
    await expectNoFailure(tab, address);
    // Users manage their own password, tokens and second factors.
    if (!/account|tokens/.test(address)) {
      const offered = tab.main.locator('.buttons').getByRole('button', { name: changes, disabled: false });
      expect(await offered.allInnerTexts(), address).toEqual([]);
    }
  });
  expect(visited).toContain('guest/100/config');
  expect(visited).not.toContain('node/n1/shell');

  await tab.go('guest/100');
  expect(await tab.button('Stop').getAttribute('title')).toBe('This needs the privilege VM.PowerMgmt on /vms/100.');
});

test('without quorum, the pages load below a banner, and a change is refused', async () => {
  const tab = await openConsole('datacenter');
  const banner = tab.page.getByRole('complementary', { name: 'Cluster alerts' });
  onTestFinished(() => cluster.reconnect());
  await cluster.disconnect('n1', [0, 1]);
  await tab.sees(/No quorum\..*1 of 3 expected votes/, banner);

  await tab.page.context().clearCookies();
  await tab.page.reload();
  await tab.login('root@pam', await cluster.password());
  await tab.sees('No quorum.', banner);
  await visitAll(tab, SUBJECTS, async (address) => {
    await tab.screenshot(`no quorum ${address}`);
    await expectNoFailure(tab, address);
  });

  await tab.go('guest/100/config');
  await tab.button('Edit', tab.row('name')).click();
  await tab.fill({ Value: 'renamed' });
  await tab.submit();
  await tab.sees(/quorum/, tab.dialog.getByRole('alert'));

  await cluster.reconnect();
  await banner.getByRole('alert').waitFor({ state: 'detached' });
});

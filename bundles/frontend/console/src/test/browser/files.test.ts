/** The explorer, corosync.conf and the firewall. */

import { readFile } from 'node:fs/promises';
import { expect, onTestFinished, test } from 'vitest';
import { TAKES_SCREENSHOTS, openConsole, type Tab } from './support/browser';
import { cluster } from './support/nodes';

const n1 = () => cluster.node();
const read = (path: string) => n1().shell(`tree:cat ${path}`);
const editor = (tab: Tab) => tab.main.getByRole('textbox', { name: 'Content' });

function removeAfterwards(...paths: string[]): void {
  onTestFinished(async () => {
    for (const path of paths) {
      await n1()
        .shell(`tree:rm ${path}`)
        .catch(() => undefined); // the test may not have got that far
    }
  });
}

async function type(tab: Tab, key: string, text: string): Promise<void> {
  await editor(tab).press(key);
  if (key !== 'Control+End') {
    // When Chromium itself replaces a highlighted selection, it tries to add a style attribute, which the policy reports.
    await editor(tab).press('Backspace');
  }
  await tab.page.keyboard.insertText(text);
}

async function inspect(tab: Tab, name: string): Promise<void> {
  await tab.loaded();
  await tab.inspect(name);
  if (TAKES_SCREENSHOTS) {
    await tab.page.setViewportSize({ width: 400, height: 800 });
    await tab.screenshot(`${name} narrow`);
    await tab.page.setViewportSize({ width: 1400, height: 900 });
  }
}

test('a file is validated, combined with a concurrent change, saved and rolled back', async () => {
  const path = 'firewall/999.fw';
  const original = '\uFEFF# first\r\n[OPTIONS]\r\nenable: 0\r\n\r\n[RULES]\r\n';
  removeAfterwards(path, 'firewall');
  await n1().shell('tree:mkdir firewall');
  await n1().shell(`tree:put ${path}`, original);
  const tab = await openConsole('datacenter/files');
  await tab.main.getByRole('table', { name: 'Entries' }).waitFor();
  await inspect(tab, 'files root');
  await tab.main.getByRole('table', { name: 'Entries' }).getByRole('link', { name: 'firewall' }).click();
  await tab.main.getByRole('table', { name: 'Entries' }).getByRole('link', { name: '999.fw' }).click();
  await tab.sees('No problems found');

  await type(tab, 'Control+End', '[RULEZ]');
  await tab.sees(/Error in line 6: unknown section/);
  await tab.main.locator('.cm-lint-marker-error').waitFor();
  await tab.button('Save').click();
  await tab.submit();
  await tab.sees(/the content has an error: firewall\/999.fw:6/, tab.dialog);
  await tab.button('Cancel', tab.dialog).click();
  await type(tab, 'Shift+Home', 'IN SSH(ACCEPT) # <b>ü</b>');
  await editor(tab).press('Enter');
  await tab.sees('No problems found');

  await tab.go('datacenter/files?path=corosync.conf');
  await tab.sees('Edit it on the corosync.conf page');
  const theirs = original.replace('first', 'second');
  await cluster.node('n2').shell(`tree:put ${path}`, theirs);
  await tab.go(`datacenter/files?path=${path}`);
  await tab.sees('The file has changed while you were editing it');
  await inspect(tab, 'files outdated');
  await tab.button('Combine both changes').click();
  await tab.perform(tab.button('Save'));
  await tab.main.getByText('Unsaved changes').waitFor({ state: 'detached' });
  expect(await read(path)).toBe(`${theirs}IN SSH(ACCEPT) # <b>ü</b>\r\n`);

  const history = tab.main.getByRole('table', { name: 'History' });
  await expect.poll(() => history.getByRole('row').nth(1).innerText()).toMatch(/root@pam on n1\s+Changed/);
  await tab
    .row(/root@pam on n2/, history)
    .first()
    .waitFor();
  await tab.row('Created', history).first().getByRole('link').click();
  await tab.sees(/Changes in version/);
  await inspect(tab, 'files version');
  await tab.perform(tab.button('Restore'));
  await tab.sees(/restoring firewall\/999.fw/, history);
  expect(await read(path)).toBe(original);
});

test('a binary file of the maximum size survives, and a merge conflict is resolved', async () => {
  const record = 'priv/merge-conflicts/trial';
  removeAfterwards('blob', 'renamed', 'notes');
  const tab = await openConsole('datacenter/files');
  const buffer = Buffer.alloc(1 << 20, Buffer.from([0, 255, 13, 10, 195]));
  await tab.main.locator('input[type=file]').setInputFiles({ name: 'blob', mimeType: 'text/plain', buffer });
  await tab.submit();
  await tab.sees('This file is not UTF-8 text.');
  await tab.perform(tab.button('Rename'), { 'New path': 'renamed' });
  await tab.main.getByRole('heading', { name: 'renamed' }).waitFor();
  const [download] = await Promise.all([tab.page.waitForEvent('download'), tab.button('Download').click()]);
  expect((await readFile(await download.path())).equals(buffer)).toBe(true);
  await tab.perform(tab.button('Delete'));

  await tab.perform(tab.button('Create file'), { Path: 'notes' });
  await editor(tab).waitFor();
  const directories = ['priv/merge-conflicts', record, `${record}/files`];
  await n1().shell(`${directories.map((path) => `tree:mkdir ${path}; `).join('')}tree:put ${record}/files/notes other`);
  removeAfterwards(`${record}/report`, `${record}/files/notes`, ...directories.reverse());
  await n1().shell(`tree:put ${record}/report`, '/notes\tchanged on both sides\n');
  await tab.go('datacenter/conflicts');
  await tab.row('changed on both sides').getByRole('link', { name: 'Compare' }).click();
  await tab.sees('other', tab.main.locator('.diff'));
  await inspect(tab, 'files conflicts');
  await tab.perform(tab.button('Use the other version'));
  await tab.sees('The content is the same.');
  await tab.perform(tab.button('Acknowledge'));
  await tab.sees('There are no conflicts.');
  expect(await read('notes')).toBe('other\n');
});

test('corosync.conf is planned, tried, reverted and confirmed', async () => {
  const before = await read('corosync.conf');
  onTestFinished(
    async () =>
      void (await n1()
        .shell('config:revert')
        .catch(() => undefined)),
  );
  const tab = await openConsole('datacenter/corosync');
  await type(tab, 'Control+a', before.replace('token: 3000', 'token: soon'));
  await tab.sees(/Error in line \d+: totem.token: found "soon"/);
  expect(await tab.button('Apply').getAttribute('title')).toBe('Correct the errors first.');

  await type(tab, 'Control+a', before.replace('token: 3000', 'token: 3500'));
  await tab.row(/token/).first().waitFor();
  await inspect(tab, 'corosync plan');
  await tab.perform(tab.button('Apply'));
  await tab.sees('Ready to confirm');
  await tab.sees(/\d/, tab.main.getByRole('timer'));
  await inspect(tab, 'corosync trial');
  expect(await n1().shell('config:status')).toContain('unconfirmed changes');
  await tab.perform(tab.button('Revert'));
  await tab.sees('Unapplied changes');
  expect(await read('corosync.conf')).toBe(before);

  const next = before.replace(/(?<=config_version: )\d+/, (version) => String(Number(version) + 1));
  await type(tab, 'Control+a', next);
  await tab.sees('Nothing changes for the running nodes.');
  await tab.perform(tab.button('Apply'));
  await tab.sees('Ready to confirm');
  await tab.perform(tab.button('Confirm'));
  await tab.sees('The console raises');
  await tab.main.getByText('Unapplied changes').waitFor({ state: 'detached' });
  expect(await read('corosync.conf')).toBe(next);
});

test('firewall rules are added, edited, moved, disabled and removed', async () => {
  const path = 'firewall/cluster.fw';
  const head = '# kept\n[ALIASES]\noffice 192.0.2.0/24\n\n[group web]\nIN Web(ACCEPT)\n\n[RULES]\n';
  removeAfterwards(path, 'firewall/100.fw', 'nodes/n2/host.fw', 'firewall');
  await n1().shell('tree:mkdir firewall');
  await n1().shell(`tree:put ${path}`, `${head}IN Ping(ACCEPT) # probes\n`);
  const tab = await openConsole('datacenter/firewall');
  await tab.row('probes').waitFor();

  await tab.button('Add rule').click();
  await tab.fill({ Protocol: 'tcp', 'Destination port': '80800', Source: 'office', Comment: 'proxy #1' });
  await tab.submit();
  await tab.sees("invalid port '80800'", tab.dialog.locator('.field', { hasText: 'Destination port' }));
  await inspect(tab, 'firewall dialog');
  await tab.fill({ 'Destination port': '8080' });
  await tab.submit();
  await tab.perform(tab.button('Move', tab.row('proxy #1')), { Position: '0' });
  await tab.perform(tab.button('Disable', tab.row(/^1.*probes/)));
  await tab.row(/Off.*probes/).waitFor();
  await tab.perform(tab.button('Edit', tab.row('proxy #1')), { Macro: 'Squid', Action: 'DROP' });
  await tab.row(/DROP.*Squid/).waitFor();
  await tab.perform(tab.button('Edit options'), { Enabled: true });
  await tab.row(/n3.*Not enforced/).waitFor();
  await inspect(tab, 'firewall');
  expect(await read(path)).toBe(
    `${head}IN Squid(DROP) -source office # proxy #1\n|IN Ping(ACCEPT) # probes\n\n[OPTIONS]\nenable: 1\n`,
  );

  await tab.go('guest/100/firewall');
  await tab.sees('There are no rules.');
  await tab.perform(tab.button('Add rule'), { Type: 'group', Group: 'web', Interface: 'net0' });
  await tab.row('GROUP web on net0').waitFor();
  expect(await read('firewall/100.fw')).toBe('[RULES]\nGROUP web -i net0\n');

  await tab.go('node/n2/firewall');
  await tab.sees('There are no rules.');
  await tab.perform(tab.button('Add rule'), { Macro: 'SSH' });
  await tab.perform(tab.button('Remove', tab.row('SSH')));
  await tab.sees('There are no rules.');
  await expect.poll(() => read('nodes/n2/host.fw')).toBe('[RULES]\n');
});

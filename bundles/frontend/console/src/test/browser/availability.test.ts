/** HA and fencing. No test fences a node. */

import { expect, onTestFinished, test } from 'vitest';
import { openConsole } from './support/browser';
import { cluster } from './support/nodes';

const n1 = cluster.node();

/** Runs commands that undo a test; those that find nothing to undo fail. */
async function undo(...commands: string[]): Promise<void> {
  for (const command of commands) {
    await n1.shell(command).catch(() => undefined);
  }
}

test('a resource and a rule are added, changed and removed', async () => {
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') {
      await undo('ha:arm', 'ha-manager:rules remove home', 'ha:remove vm:100', 'ha:remove ocf:idle');
    }
  });
  const tab = await openConsole('datacenter/ha');
  await tab.button('Add resource').click();
  await tab.fill({ Guest: 'vm:100', Restarts: '11', Comment: '<b>counter</b>' });
  await tab.submit();
  await tab.sees(/10/, tab.dialog.locator('.field').filter({ hasText: 'Restarts' }));
  expect(await tab.dialog.getByLabel('Restarts').getAttribute('aria-invalid')).toBe('true');
  await tab.fill({ Restarts: '2' });
  await tab.submit();
  await tab.row(/vm:100.*started.*n1.*<b>counter<\/b>/).waitFor();

  await tab.button('Add resource').click();
  await tab.fill({
    Type: 'ocf',
    Name: 'idle',
    agent: 'heartbeat:Dummy',
    'Other options': 'fake=1',
    'Requested state': 'ignored',
  });
  await tab.inspect('ha add');
  await tab.submit();
  await tab.perform(tab.button('Edit', tab.row('ocf:idle')), { Options: 'agent=heartbeat:Dummy\nOCF_RESKEY_x=a b' });
  expect(await n1.shell('tree:cat ha/resources.cfg')).toMatch(
    /ocf: idle\s+state ignored\s+agent heartbeat:Dummy\s+OCF_RESKEY_x a b/,
  );
  await tab.inspect('ha');
  await tab.perform(tab.button('Remove', tab.row('ocf:idle')));

  await tab.go('datacenter/ha-rules');
  await tab.button('Add node rule').click();
  await tab.fill({ Name: 'my home', 'vm:100': true, n1: true, n2: true, 'Priority of n1': '2', Strict: true });
  await tab.submit();
  await tab.sees('Use letters, digits', tab.dialog.locator('.field').filter({ hasText: 'Name' }));
  await tab.inspect('ha rule dialog');
  await tab.fill({ Name: 'home' });
  await tab.submit();
  await tab.perform(tab.button('Edit', tab.row(/home.*active.*vm:100.*n1:2, n2/)), { n2: false });
  await tab.row(/n1:2\s*Yes/).waitFor();
  await tab.inspect('ha rules');

  await tab.go('datacenter/ha');
  await tab.button('Migrate', tab.row('vm:100')).click();
  await tab.submit();
  await tab.sees(/home/, tab.dialog.getByRole('alert'));
  await tab.button('Cancel', tab.dialog).click();

  await tab.perform(tab.button('Start maintenance', tab.row(/^n3/)));
  await tab.perform(tab.button('End maintenance', tab.row(/^n3/)));
  await tab.perform(tab.button('Disarm'));
  await tab.sees('HA is disarmed.');
  await tab.perform(tab.button('Arm'));
  await tab.button('Disarm').waitFor();

  await tab.perform(tab.button('Remove', tab.row('vm:100')));
  await tab.sees('HA manages no resources.');
  expect(await n1.shell('tree:cat ha/rules.cfg')).not.toContain('home');
});

test('a device with a mistake is not committed until it is repaired', async () => {
  const original = await n1.shell('tree:cat ha/fence.cfg');
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') {
      await undo('fence:discard');
      await n1.shell('tree:put ha/fence.cfg', original);
    }
  });
  const tab = await openConsole('datacenter/fencing');
  const devices = tab.main.getByRole('table', { name: 'Fence devices' });
  const nodes = tab.main.getByRole('table', { name: 'Fencing of the nodes' });
  const finish = async (text: string | RegExp) => {
    await tab.submit();
    await tab.sees(text, tab.dialog);
    await tab.button('Close', tab.dialog).click();
  };

  // A password is staged apart from the file, and is shown nowhere. This device is never contacted.
  await tab.button('Add device').click();
  await tab.fill({ Name: 'bmc', Agent: 'fence_ipmilan', ip: '127.0.0.1', password: 'very "secret"' });
  expect(await tab.dialog.innerText()).toContain('password=SECRET');
  await tab.inspect('fence device dialog');
  await tab.submit();
  await tab.sees('+priv/fence/bmc.pw: ***');
  await tab.row(/bmc.*ip=127.0.0.1 password=\*\*\*/, devices).waitFor();
  await tab.perform(tab.button('Discard'));
  await tab.row('bmc', devices).waitFor({ state: 'detached' });

  await tab.perform(tab.button('Add device'), { Name: 'spare', Agent: 'fence_demo' });
  await tab.perform(tab.button('Connect', tab.row('spare', devices)), { Node: 'n2', plug: 'no such' });
  await tab.sees('connect spare node=n2 plug="no such"');
  await tab.button('Commit').click();
  await tab.submit();
  await tab.sees(/was not committed.*n2 is a running member/s, tab.dialog);
  await tab.button('Cancel', tab.dialog).click();
  await tab.inspect('fence pending');

  await tab.perform(tab.button('Edit', tab.row('no such', devices)), { plug: 'n2' });
  await tab.sees('connect spare node=n2 plug=n2');
  await tab.button('Commit').click();
  await finish('The change is active on all nodes.');
  await tab.button('Dry run', tab.row('Level 2: spare', nodes)).click();
  await tab.submit();
  await tab.sees('n2 would be fenced.', tab.dialog);
  await tab.inspect('fence dry run');
  await tab.button('Close', tab.dialog).click();
  expect(await tab.button('Confirm off', tab.row(/^n2/, nodes)).getAttribute('title')).toBe('n2 is online.');

  await tab.button('Edit as text').click();
  const editor = tab.main.getByRole('textbox', { name: 'Fence configuration' });
  await editor.fill(`${original}devise x y\n`);
  await tab.perform(tab.button('Stage'));
  await tab.sees("'devise' must be 'device' or 'connect'");
  expect(await tab.button('Commit').getAttribute('title')).toBe('Correct the problems first.');
  await tab.inspect('fence text');
  await editor.fill(original);
  await tab.perform(tab.button('Stage'));
  await tab.button('Commit').click();
  await finish('The change is active on all nodes.');
  expect(await n1.shell('tree:cat ha/fence.cfg')).toBe(original);
});

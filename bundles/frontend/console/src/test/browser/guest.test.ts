import { expect, test } from 'vitest';
import { openConsole } from './support/browser';
import { cluster } from './support/nodes';

test('a running VM migrates and comes back', async () => {
  const tab = await openConsole('guest/100/summary');
  const log = await tab.performTask(tab.button('Migrate'), { 'Target node': 'n3' });
  expect(log).toContain('migrating VM 100 to node n3');
  await tab.sees('100 (counter) on n3', tab.main);
  expect(await cluster.node('n3').program('qm', 'status', '100')).toContain('running');

  await tab.button('Shut down').waitFor();
  await tab.performTask(tab.button('Migrate'), { 'Target node': 'n1' });
  await tab.sees('100 (counter) on n1', tab.main);
});

test('a VM is created, configured, started, stopped and destroyed', async () => {
  const tab = await openConsole('node/n2/summary');
  await tab.performTask(tab.button('Create guest'), { ID: '300', Name: 'trial', 'Memory (MiB)': '32' });
  await tab.go('guest/300/config');
  await tab.perform(tab.button('Add setting'), { Key: 'onboot', Value: '0' });
  await tab.row('onboot').waitFor();

  await tab.performTask(tab.button('Start'));
  await tab.perform(tab.button('Edit', tab.row('memory')), { Value: '48' });
  await tab.perform(tab.button('Revert', tab.row(/memory.*32.*48/)));
  await tab.button('Remove', tab.row('memory')).waitFor();
  await tab.performTask(tab.button('Stop'));

  await tab.button('Destroy').click();
  await tab.fill({ 'Guest ID': '100' });
  await tab.submit();
  await tab.sees('Enter 300 to confirm.', tab.dialog);
  await tab.fill({ 'Guest ID': '300' });
  await tab.submit();
  await tab.sees('The task succeeded.', tab.dialog);
  expect(await cluster.node('n2').program('qm', 'list')).not.toContain('trial');
});

/** Backup jobs and their archives. */

import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openConsole } from './support/browser';
import { cluster } from './support/nodes';

test('a job is added, run, changed and removed, and its archives are protected, pruned and deleted', async () => {
  const node = cluster.node('n2');
  await node.shell(`pvesm:add dir archive --path ${join(process.env.QUORATE_DEMO, 'archive')} --shared 1 --content backup`);
  onTestFinished(() => node.shell('pvesm:remove archive'));
  await node.shell('qm:create 350 --name shop --scsi0 local:0.001');
  onTestFinished(() => node.shell('qm:destroy 350 --purge 1'));
  await node.shell('guest:backup 350 --storage archive --notes-template older');

  const tab = await openConsole('datacenter/backup');
  await tab.sees(/No enabled job covers these guests:.*350/);
  await tab.page.getByLabel('Archives on').selectOption('archive');
  await tab.perform(tab.button('Add job'), {
    Name: 'nightly',
    Schedule: 'yearly',
    Storage: 'archive',
    Guests: 'By ID',
    IDs: '350',
    Notes: '<b>{{guestname}}</b>',
  });
  await tab.perform(tab.button('Run', tab.row('nightly')));
  await tab.row(/nightly.*350.*archive.*1 backed up/).waitFor();
  await tab.button('Guests', tab.row('nightly')).click();
  await tab.sees(/350.*n2.*ok/, tab.dialog);
  await tab.button('Close', tab.dialog).click();
  await tab.perform(tab.button('Edit', tab.row('nightly')), { Retention: 'Keep a number', Weeks: '4', Enabled: false });
  await tab.row(/nightly.*Disabled.*keep-weekly=4/).waitFor();
  expect(await node.shell('tree:cat jobs.cfg')).toMatch(/enabled 0[^]*prune-backups keep-weekly=4/);
  await tab.inspect('backup jobs');

  await tab.perform(tab.button('Notes', tab.row('older')), { Text: 'golden' });
  await tab.perform(tab.button('Protect', tab.row('golden')));
  await expect.poll(() => tab.button('Delete', tab.row('golden')).getAttribute('title')).toBe('The backup is protected.');
  await tab.perform(tab.button('Unprotect', tab.row('golden')));
  await tab.performTask(tab.button('Prune'), { Retention: 'Keep a number', 'Last backups': '1' });
  await tab.row('golden').waitFor({ state: 'detached' });
  await tab.performTask(tab.button('Delete', tab.row('<b>shop</b>')));
  await tab.sees('No backups.');
  await tab.perform(tab.button('Remove', tab.row('nightly')));
  await tab.sees('There are no jobs.');
});

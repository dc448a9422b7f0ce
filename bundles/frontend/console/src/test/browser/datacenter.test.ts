/** Storage definitions, replication, options and notifications. */

import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { openConsole } from './support/browser';
import { cluster } from './support/nodes';

const read = (path: string) => cluster.node().shell(`tree:cat ${path}`);

/** These stay disabled, so nothing connects to their servers. */
const OTHER_TYPES = [
  { Type: 'nfs', Server: '127.0.0.1', Export: '/srv' },
  { Type: 'cifs', Server: '127.0.0.1', Share: 'guests', 'User name': 'ann', Password: 'first-secret' },
  { Type: 'lvm', 'Volume group': 'trial' },
  { Type: 'lvmthin', 'Volume group': 'trial', 'Thin pool': 'data' },
  { Type: 'rbd', Pool: 'guests', Monitors: '127.0.0.1', Key: `AQ${'A'.repeat(36)}==` },
];

test('a storage, an option and a replication job are added, changed and removed', async () => {
  const tab = await openConsole('datacenter/storage');
  for (const values of [{ Type: 'dir', Directory: join(process.env.QUORATE_DEMO, 'spare') }, ...OTHER_TYPES]) {
    await tab.perform(tab.button('Add storage'), { ...values, ID: 'spare', Disabled: true });
    await tab.perform(tab.button('Edit', tab.row('spare')), { n2: true });
    expect(await read('storage.cfg')).toMatch(new RegExp(`${values.Type}: spare[^]*nodes n2`));
    await tab.inspect(`storage ${values.Type}`);
    await tab.perform(tab.button('Remove', tab.row('spare')));
    await tab.row('spare').waitFor({ state: 'detached' });
  }

  await tab.go('datacenter/options');
  await tab.perform(tab.button('Edit', tab.row('IDs of new guests')), { From: '500' });
  expect(await read('datacenter.cfg')).toContain('next-id: lower=500');
  await tab.perform(tab.button('Edit', tab.row('From: 500')), { From: '' });
  await tab.row('From: 500').waitFor({ state: 'detached' });

  await cluster.node('n2').program('qm', 'create', '340', '--scsi0', 'local:0.01');
  onTestFinished(() => cluster.node('n2').program('qm', 'destroy', '340', '--purge', '1'));
  await tab.go('guest/340/replication');
  await tab.perform(tab.button('Add job'), { 'Target node': 'n3' });
  await tab.perform(tab.button('Edit'), { Schedule: 'hourly' });
  await tab.row(/340-0.*n2.*n3.*hourly.*Copied/).waitFor();
  await tab.inspect('replication');
  await tab.perform(tab.button('Run'));
  await tab.button('Log').click();
  await tab.sees(/vm-340-disk-0/, tab.dialog);
  await tab.button('Close', tab.dialog).click();
  await tab.perform(tab.button('Remove'));
  await tab.sees('There are no jobs.');
});

test('notifications are installed, and an edited webhook keeps its secret', async () => {
  const received = [];
  const server = createServer(async (request, response) => {
    received.push([request.headers['x-token'], await text(request)]);
    response.end();
  }).listen(0, '127.0.0.1');
  onTestFinished(() => void server.close());
  await once(server, 'listening');

  const tab = await openConsole('datacenter/notifications');
  await tab.performTask(tab.button('Install notifications'));
  onTestFinished(() => cluster.node().shell('plugin:remove notifications'));
  await tab.perform(tab.button('Add webhook'), {
    Name: 'chat',
    URL: `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
    Headers: 'X-Token: {{ secrets.token }}',
    'New secret': 'token',
    'Secret value': 'a=b,c',
  });
  await tab.perform(tab.button('Edit', tab.row('chat')), {
    Body: 'Größe {{ secrets.room }}',
    'New secret': 'room',
    'Secret value': '7',
  });
  await tab.button('Test', tab.row('chat')).click();
  await tab.submit();
  await tab.button('Close', tab.dialog).click();
  expect(received).toEqual([['a=b,c', 'Größe 7']]);

  await tab.perform(tab.button('Add matcher'), {
    Name: 'urgent',
    chat: true,
    Severities: 'warning,error',
    Fields: 'exact:type=fencing',
  });
  await tab.row(/urgent.*warning,error and exact:type=fencing.*chat/).waitFor();
  await tab.screenshot('notifications');
  await tab.checkAccessibility();
  await tab.perform(tab.button('Remove', tab.row('urgent')));
  await tab.perform(tab.button('Remove', tab.row('webhook')));
  expect(await read('notifications.cfg')).not.toContain('chat');
});

/** From an image to a running guest. The browser talks to n1, and the guests are on other nodes. */

import { createHash } from 'node:crypto';
import { copyFile, mkdir, readdir, readFile, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openConsole, type Tab } from './support/browser';
import { paintingIso } from './support/iso';
import { cluster, run } from './support/nodes';

const KEY = 'ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIB+Zb0lN1Yb0z2P0m9X5m8cV1o8yq3b7y9h1H0m3r/aa ann@example.com';

const stored = (node: string, file: string) => cluster.node(node).shell(`tree:cat nodes/${node}/${file}.conf`);

async function chooseUpload(tab: Tab, name: string, buffer: Buffer): Promise<void> {
  await tab.button('Upload').click();
  await tab.dialog.getByLabel('File', { exact: true }).setInputFiles({ name, buffer, mimeType: 'application/octet-stream' });
}

async function addBridge(): Promise<void> {
  await run('ip', ['link', 'add', 'vmbr0', 'type', 'bridge']);
  onTestFinished(() => run('ip', ['link', 'delete', 'vmbr0']));
}

async function screenIs(tab: Tab, color: 'red' | 'green' | 'blue'): Promise<void> {
  const lit = () =>
    tab.main.locator('canvas').evaluate((canvas: HTMLCanvasElement) => {
      const { data } = canvas.getContext('2d').getImageData(canvas.width / 2, canvas.height / 2, 1, 1);
      return ['red', 'green', 'blue'].filter((_, channel) => data[channel] > 128);
    });
  await expect.poll(lit).toEqual([color]);
}

test('an uploaded ISO boots in a new VM, whose screen takes keys through another node and follows a migration', async () => {
  await addBridge();
  const iso = paintingIso();
  const tab = await openConsole('storage/n2/demo/content');
  await chooseUpload(tab, 'paint.iso', iso);
  await tab.fill({ Checksum: '0'.repeat(64) });
  await tab.submit();
  await tab.sees(/checksum|digest/, tab.dialog.locator('.bad'));
  await tab.fill({ Checksum: `${createHash('sha256').update(iso).digest('hex')}  paint.iso` });
  await tab.submitTask();
  await tab.row('demo:iso/paint.iso').waitFor();

  await tab.go('node/n2/summary');
  await tab.button('Create VM').click();
  await tab.advance({ ID: '100' });
  await tab.sees('Guest 100 already exists.', tab.dialog);
  await tab.checkAccessibility();
  await tab.advance(
    { ID: '300', Name: 'first' },
    { 'ISO image': 'demo:iso/paint.iso' },
    { 'Size (GiB)': '1', 'Memory (MiB)': '32' },
    {},
  );
  await tab.fill({ 'Start at once': true });
  await tab.inspect('Create VM Confirm');
  await tab.submitTask();

  await tab.go('guest/300/screen');
  await screenIs(tab, 'blue');
  await tab.main.locator('canvas').click();
  await tab.page.keyboard.press('4');
  await screenIs(tab, 'red');
  await tab.inspect('screen');
  await tab.page.keyboard.press('Control+Alt+g');
  expect(await tab.page.locator(':focus').getAttribute('id')).toBe('page');

  expect(await tab.performTask(tab.button('Migrate'), { 'Target node': 'n3' })).toContain('migrating VM 300 to node n3');
  await tab.sees('300 (first) on n3', tab.main);
  await screenIs(tab, 'red');
  await tab.main.locator('canvas').click();
  await tab.page.keyboard.press('2');
  await screenIs(tab, 'green');
  await tab.button('Ctrl+Alt+Del').click();
  await screenIs(tab, 'blue');
  expect(await stored('n3', 'qemu-server/300')).toMatch(/^net0: virtio=\S+,bridge=vmbr0,firewall=1$/m);

  await tab.go('guest/300/hardware');
  await tab.perform(tab.button('Eject'));
  await tab.row(/CD drive.*none/).waitFor();
  await tab.perform(tab.button('Edit', tab.row('Memory')), { 'Memory (MiB)': '48' });
  await tab.inspect('hardware pending');
  await tab.perform(tab.button('Revert', tab.row(/32.*After the next start: 48/)));
  await tab.button('Revert').waitFor({ state: 'detached' });
  await tab.performTask(tab.button('Stop'));

  await tab.button('Destroy').click();
  await tab.fill({ 'Guest ID': '100' });
  await tab.submit();
  await tab.sees('Enter 300 to confirm.', tab.dialog);
  await tab.fill({ 'Guest ID': '300' });
  await tab.submitTask();
  await tab.sees('This object does not exist');
});

test('an imported image is configured, backed up, restored and cloned, and all guests leave the node', async () => {
  await addBridge();
  const tab = await openConsole('storage/n2/demo/content');
  await chooseUpload(tab, 'cloud.img', Buffer.alloc(1 << 20, 'cloud'));
  await tab.submitTask();
  await tab.go('node/n2/summary');
  await tab.button('Create VM').click();
  await tab.advance(
    { ID: '310' },
    { 'Install from': 'image', 'Disk image': 'demo:iso/cloud.img' },
    { User: 'ann', Password: 'first-secret', 'Repeat password': 'first-secret', 'SSH public keys': KEY },
    {},
    {},
  );
  expect(await tab.dialog.innerText()).not.toContain('first-secret');
  await tab.submitTask();

  await tab.go('guest/310/config');
  await tab.perform(tab.button('Add setting'), { Key: 'net1', Value: 'virtio,bridge=vmbr0,queues=2' });
  await tab.go('guest/310/hardware');
  await tab.perform(tab.button('Edit', tab.row('(net1)')), { 'VLAN tag': '7' });
  await tab.row(/VLAN tag: 7/).waitFor();
  await tab.performTask(tab.button('Resize'), { 'New size (GiB)': '0.125' });
  await tab.row(/Size: 128M/).waitFor();
  await tab.go('guest/310/cloud-init');
  await tab.sees(KEY);
  await tab.perform(tab.button('Edit', tab.row('net0')), { 'IPv4 address': '192.0.2.10/24' });
  await tab.inspect('cloud-init');

  await tab.go('guest/310/backup');
  await tab.performTask(tab.button('Back up'));
  await tab.inspect('backup');
  await tab.performTask(tab.button('Restore'), { ID: '311' });
  await tab.go('guest/311');
  await tab.sees(/machine 311/, tab.main);
  await tab.performTask(tab.button('Convert to template'));
  await tab.button('Start').waitFor({ state: 'detached' });
  await tab.sees(/template/, tab.page.getByRole('tree'));
  await tab.performTask(tab.button('Clone'), { ID: '312', Name: 'copy' });

  await tab.go('node/n2/resources');
  await tab.performTask(tab.button('Migrate all guests'), { 'Target node': 'n3' });
  const config = await stored('n3', 'qemu-server/312');
  expect(config).toMatch(/^net1: virtio=\S+,bridge=vmbr0,queues=2,tag=7$/m);
  expect(config).toMatch(/^scsi0: demo:312\/\S+,iothread=1,size=128M$/m);
  expect(config).toContain('ipconfig0: ip=192.0.2.10/24');
  await cluster.node('n3').shell('qm:destroy 310; qm:destroy 311; qm:destroy 312');
});

test('an upload shows its progress and is cancelled; a container is created from the repeated one', async () => {
  const root = join(process.env.QUORATE_DEMO, 'template');
  await Promise.all(['bin', 'etc', 'root'].map((name) => mkdir(join(root, name), { recursive: true })));
  await writeFile(join(root, 'etc/passwd'), 'root:x:0:0::/root:/bin/sh\n');
  await copyFile('/bin/busybox', join(root, 'bin/sh'));
  await run('tar', ['-cf', `${root}.tar`, '-C', root, '.']);
  const archive = await readFile(`${root}.tar`);
  const files = () =>
    readdir(join(cluster.node().home, 'storage'), { recursive: true, withFileTypes: true }).then(
      (all) => all.filter((entry) => entry.isFile()).length,
      () => 0,
    );
  const before = await files();

  const tab = await openConsole('storage/n1/local/content');
  const network = await tab.page.context().newCDPSession(tab.page);
  const limit = (uploadThroughput: number) =>
    network.send('Network.emulateNetworkConditions', { offline: false, latency: 0, downloadThroughput: -1, uploadThroughput });
  await limit(50_000);
  await chooseUpload(tab, 'tiny.tar', archive);
  await tab.submit();
  await tab.sees(/KiB of .* MiB sent/, tab.dialog);
  await tab.inspect('upload');
  const aborted = tab.page.waitForEvent('requestfailed', (request) => request.url().endsWith('/upload'));
  await tab.button('Cancel', tab.dialog).click();
  await aborted;
  await limit(-1);
  await expect.poll(files).toBe(before);
  await chooseUpload(tab, 'tiny.tar', archive);
  await tab.submitTask();

  await tab.go('node/n1/summary');
  await tab.button('Create container').click();
  await tab.advance(
    { ID: '320', 'Host name': 'tiny' },
    { 'Source storage': 'local', Template: 'local:vztmpl/tiny.tar', Unprivileged: false }, // needs no IDs in /etc/subuid
    { 'SSH public keys': KEY },
    { 'Size (GiB)': '0.001' },
    {},
  );
  await tab.submit(); // the template does not fit
  await tab.button('Back to the form', tab.dialog).click();
  await tab.button('Hardware', tab.dialog).click();
  await tab.advance({ 'Size (GiB)': '0' }, {});
  await tab.submitTask();
  onTestFinished(() => cluster.node().program('pct', 'destroy', '320'));
  expect(await stored('n1', 'lxc/320')).toMatch(/^hostname: tiny$/m);
  await tab.go('guest/320/hardware');
  await tab.row(/Root disk.*subvol-320/).waitFor();
  await tab.inspect('container hardware');
});

test('a task of another node is stopped from its log', async () => {
  const node = cluster.node('n2');
  await node.shell('qm:create 340 --memory 32 --kvm 0; qm:start 340');
  onTestFinished(async () => void (await node.shell('qm:stop 340; qm:destroy 340')));
  const tab = await openConsole('guest/340');
  await tab.button('Shut down').click();
  await tab.submit();
  await tab.button('Stop the task', tab.dialog).waitFor();
  await tab.inspect('running task');
  await tab.button('Stop the task', tab.dialog).click();
  await tab.sees('The task was stopped by root@pam.', tab.dialog);
  expect(await node.shell('qm:status 340')).toContain('running');
});

test('a Windows VM gets further devices and options', async () => {
  await addBridge();
  const tab = await openConsole('node/n1/summary');
  await tab.button('Create VM').click();
  await tab.advance({ ID: '330' }, { 'Install from': 'none', 'Operating system': 'win11' }, { 'Size (GiB)': '1' }, {});
  await tab.submitTask();
  onTestFinished(() => cluster.node().program('qm', 'destroy', '330'));
  for (const [page, button, row, values, result] of [
    ['hardware', 'Add disk', '', { 'Size (GiB)': '2' }, /sata0.*Size: 2G/],
    ['hardware', 'Edit', 'sata0', { Discard: 'on', 'Back up': false }, /Back up: No/],
    ['hardware', 'Detach', 'sata0', {}, /unused0/],
    ['hardware', 'Attach', 'unused0', { Bus: 'virtio' }, /virtio0/],
    ['hardware', 'Add network device', '', { Bridge: 'vmbr0' }, /net1.*MAC address/],
    ['hardware', 'Add CD drive', '', {}, /CD drive \(ide1/],
    ['hardware', 'Edit', 'Processors', { Cores: '3', 'CPU type': 'host' }, /Cores: 3.*host/],
    ['options', 'Edit', 'Boot order', { 'Device 1': 'ide2', 'Device 2': 'virtio0' }, /1: ide2.*2: virtio0.*3: net0/],
    ['options', 'Edit', 'Guest agent', { 'Guest agent': true }, /Guest agentYes/],
    ['options', 'Edit', 'Start order', { 'Start order': '2', 'Delay after start (s)': '5' }, /2 · Delay/],
    ['cloud-init', 'Edit', 'Password', { Password: 'first-secret' }, /\*{8}/],
    ['cloud-init', 'Add cloud-init drive', '', {}, /User/],
    ['hardware', 'Remove', 'Cloud-init drive', {}, /TPM/],
  ] as const) {
    await tab.go(`guest/330/${page}`);
    await tab.perform(tab.button(button, row ? tab.row(row) : tab.main), values);
    await tab.row(result).waitFor();
    await tab.screenshot(`windows ${page}`);
  }
  expect(await stored('n1', 'qemu-server/330')).toContain('boot: order=ide2;virtio0;net0');
});

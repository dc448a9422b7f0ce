import { expect, test } from 'vitest';
import { addressesOf } from '../../main/ts/pages/guest/agent';
import { containerParameters, vmParameters } from '../../main/ts/pages/guest/creation';
import { containerSteps, vmSteps } from '../../main/ts/pages/guest/wizards';
import { hardwareOf } from '../../main/ts/pages/hardware/devices';
import { freeKey } from '../../main/ts/pages/hardware/keys';
import { cloudInitOf, optionsOf } from '../../main/ts/pages/hardware/options';
import { checksumOf, problemOfUpload } from '../../main/ts/pages/storage/uploads';
import { shareOf } from '../../main/ts/ui/Status';
import { applicable, type Values } from '../../main/ts/ui/fields';
import { formOf, keysOf, updateOf } from '../../main/ts/ui/settings';

const MAC = 'BC:24:11:00:00:01';
const LOCAL = { node: 'n1', storage: 'local', content: 'iso,vztmpl', disk: 8, maxdisk: 10 };
const PLACE = { node: 'n1', storages: [LOCAL, { node: 'n1', storage: 'thin', content: 'images,rootdir' }] };

const answers = (steps: typeof vmSteps, given: Values) =>
  applicable(Object.values(steps(PLACE)).flat(), { bridge: 'vmbr0', ip: 'dhcp', ...given }).values;

test('the wizards have the defaults of Proxmox VE', () => {
  expect(vmParameters(answers(vmSteps, { iso: 'local:iso/a.iso' }))).toEqual({
    ostype: 'l26',
    cores: '1',
    memory: '2048',
    cpu: 'x86-64-v2-AES',
    scsihw: 'virtio-scsi-single',
    scsi0: 'thin:32,iothread=1',
    ide2: 'local:iso/a.iso,media=cdrom',
    net0: 'virtio,bridge=vmbr0,firewall=1',
    boot: 'order=scsi0;ide2;net0',
  });
  expect(vmParameters(answers(vmSteps, { ostype: 'win11' }))).toMatchObject({
    machine: 'q35',
    bios: 'ovmf',
    efidisk0: 'thin:1,efitype=4m,pre-enrolled-keys=1',
    tpmstate0: 'thin:1,version=v2.0',
    ide0: 'thin:64',
    net0: 'e1000,bridge=vmbr0,firewall=1',
  });
  expect(containerParameters(answers(containerSteps, { password: 'secret' }))).toMatchObject({
    unprivileged: '1',
    features: 'nesting=1',
    password: 'secret',
    rootfs: 'thin:8',
    net0: 'name=eth0,bridge=vmbr0,firewall=1,ip=dhcp',
  });
});

test.for([
  ['scsi0', 'a:d,mbps=5,serial=x=y,ssd=on', { 'scsi0.backup': '0' }, 'a:d,mbps=5,serial=x=y,ssd=on,backup=0'],
  ['scsi0', 'cache=unsafe,file=/dev/a=b', { 'scsi0.cache': '' }, 'file=/dev/a=b'],
  ['net0', `bridge=b,e1000-82545em=${MAC},trunks=1;2`, { 'net0.model': 'virtio' }, `virtio=${MAC},bridge=b,trunks=1;2`],
  ['net0', `model=e1000,macaddr=${MAC},rate=5`, { 'net0.macaddr': '' }, 'e1000,rate=5'],
  ['cpu', 'cputype=kvm64,flags=+aes;-pcid', { 'cpu.cputype': 'host' }, 'host,flags=+aes;-pcid'],
  ['agent', 'enabled=1,type=isa', { 'agent.enabled': '0' }, '0,type=isa'],
  ['boot', 'order=scsi0;usb0;net0', { 'boot.1': 'net0' }, 'order=net0;usb0'],
  ['boot', 'cdn', { 'boot.1': 'ide2' }, 'order=ide2'],
  ['sshkeys', 'a%20b+%', { sshkeys: 'c+ d\n' }, 'c%2B%20d%0A'],
  ['cipassword', '**********', { cipassword: 'a,b' }, 'a,b'],
  ['startup', 'order=1', { 'startup.order': '' }, undefined],
])('a form changes only what was edited in %s: %s', ([key, value, edits, expected]) => {
  const next = { [key]: value };
  const config = { guest: { type: 'qemu' }, current: next, next };
  const setting = [hardwareOf, optionsOf, cloudInitOf].flatMap((list) => list(config)).find((one) => keysOf(one).includes(key));
  const { initial } = formOf(setting, next);
  expect(updateOf(setting, next, initial)).toEqual({});
  expect(updateOf(setting, next, { ...initial, ...edits })).toEqual(expected ? { [key]: expected } : { delete: key });
});

test('a new device takes no slot that is pending or awaits its removal', () => {
  const config = { current: { ide0: 'a', ide1: 'b' }, next: { ide2: 'c', ide3: 'd' } };
  expect([freeKey(config, 'ide'), freeKey(config, 'ide', 'sata')]).toEqual(['', 'sata0']);
});

test('an upload is checked before it starts', () => {
  const problem = (name: string, size: number) => problemOfUpload(LOCAL, { name, size });
  expect(problem('a.tar.zst', 2)).toBe('');
  expect(problem('a.iso', 3)).toContain('only 2 B are free');
  expect(problem('a.qcow2', 1)).toContain('content type import');
  expect(problem('a.exe', 1)).toContain('ends in .iso');
  expect(checksumOf(`\uFEFF${'A'.repeat(128)}\ta.iso\r\n`)).toEqual({
    'checksum-algorithm': 'sha512',
    checksum: 'a'.repeat(128),
  });
  expect(checksumOf(`${'a'.repeat(32)}x`)).toBeUndefined();
});

test("only reachable addresses are taken from an agent's reply", () => {
  const addresses = ['127.0.0.1', '192.0.2.7', 'fe80::1', '2001:db8::1', {}].map((address) => ({ 'ip-address': address }));
  expect(addressesOf([null, { name: 'eth1' }, { 'ip-addresses': addresses }])).toEqual(['192.0.2.7', '2001:db8::1']);
  expect(addressesOf({ error: 'disabled' })).toEqual([]);
});

test('memory usage is at most 100%', () => {
  expect([shareOf(16, 32), shareOf(67, 32)]).toEqual([0.5, 1]);
});

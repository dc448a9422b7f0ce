/** The forms of a guest's hardware. */

import { compareText, type GuestResource } from '../../api/resources';
import { flag, labeled, whole, type Field } from '../../ui/fields';
import { settingOf, within } from '../../ui/settings';
import { ADDRESSES, bridgeField, CPU_TYPE, MODEL, VLAN } from '../guest/fields';
import type { Area, Configuration, GuestSetting } from './configuration';
import { kindOf, NIC_FORMAT } from './keys';

const VM: GuestSetting[] = [
  { area: 'Memory', main: 'current', ...settingOf(whole('memory.current', 'Memory (MiB)', 16, '512')) },
  {
    area: 'CPU',
    label: 'Processors',
    main: 'cputype',
    fields: [whole('cores', 'Cores', 1, '1'), whole('sockets', 'Sockets', 1, '1'), ...within('cpu', [CPU_TYPE])],
  },
  {
    area: 'Options',
    ...settingOf({
      name: 'bios',
      label: 'Firmware',
      placeholder: 'Default (BIOS)',
      options: labeled({ seabios: 'BIOS', ovmf: 'UEFI' }),
      help: 'UEFI needs an EFI disk to keep its settings.',
    }),
  },
  {
    area: 'HWType',
    main: 'type',
    ...settingOf({
      name: 'machine.type',
      label: 'Machine',
      type: 'text',
      placeholder: 'Default (i440fx)',
      options: ['pc', 'q35'],
    }),
  },
  {
    area: 'HWType',
    main: 'type',
    ...settingOf(
      {
        name: 'vga.type',
        label: 'Display',
        placeholder: 'Default (std)',
        options: ['std', 'virtio', 'vmware', 'cirrus', 'serial0', 'none'],
      },
      whole('vga.memory', 'Video memory (MiB)', 4),
    ),
  },
  {
    area: 'HWType',
    ...settingOf({
      name: 'scsihw',
      label: 'SCSI controller',
      placeholder: 'Default (lsi)',
      options: ['virtio-scsi-single', 'virtio-scsi-pci', 'lsi', 'lsi53c810', 'megasas', 'pvscsi'],
    }),
  },
];

const CONTAINER: GuestSetting[] = [
  { area: 'Memory', ...settingOf(whole('memory', 'Memory (MiB)', 16, '512')) },
  { area: 'Memory', ...settingOf(whole('swap', 'Swap (MiB)', 0, '512')) },
  {
    area: 'CPU',
    label: 'Processors',
    fields: [
      whole('cores', 'Cores', 1, 'All'),
      { name: 'cpulimit', label: 'CPU limit', placeholder: 'None' },
      whole('cpuunits', 'CPU weight', 1, '100'),
    ],
  },
];

export const MOUNT_PATH: Field = {
  name: 'mp',
  label: 'Path in the container',
  required: true,
  check: (value) => (/^\/[^,]+$/.test(value) ? '' : 'Enter an absolute path without a comma.'),
};

const SIZE: Field = { name: 'size', label: 'Size', disabled: true };
const READ_ONLY = flag('ro', 'Read-only');

function diskFields(key: string): Field[] {
  return [
    SIZE,
    {
      name: 'cache',
      label: 'Cache',
      placeholder: 'Default (none)',
      options: ['none', 'directsync', 'writethrough', 'writeback', 'unsafe'],
    },
    { name: 'discard', label: 'Discard', placeholder: 'Default (ignore)', options: ['on', 'ignore'] },
    ...(/^(scsi|virtio)/.test(key) ? [flag('iothread', 'I/O thread'), READ_ONLY] : []),
    ...(key.startsWith('virtio') ? [] : [flag('ssd', 'SSD emulation')]),
    flag('backup', 'Back up', true),
    flag('replicate', 'Replicate', true),
  ];
}

export function networkDevice({ type, node }: GuestResource, key: string): GuestSetting {
  const common = [
    { ...bridgeField(node), required: true },
    VLAN,
    { name: type === 'qemu' ? 'macaddr' : 'hwaddr', label: 'MAC address', placeholder: 'Generated' },
    whole('mtu', 'MTU', 1),
    flag('firewall', 'Firewall'),
  ];
  const device = { label: `Network device (${key})`, area: 'Network' as const, removable: key };
  return type === 'qemu'
    ? { ...device, ...NIC_FORMAT, main: 'model', fields: within(key, [MODEL, ...common, flag('link_down', 'Disconnected')]) }
    : { ...device, fields: within(key, [{ name: 'name', label: 'Name', required: true }, ...common, ...ADDRESSES]) };
}

function deviceOf(guest: GuestResource, key: string, value: string): GuestSetting | undefined {
  const main = guest.type === 'qemu' ? 'file' : 'volume';
  const device = (label: string, area: Area, fields = [SIZE]) => ({
    label: `${label} (${key})`,
    area,
    main,
    fields: within(key, fields),
    removable: key,
  });
  switch (kindOf(key, value)) {
    case 'disk':
      return device('Disk', 'Disk', diskFields(key));
    case 'cdrom':
      return device('CD drive', 'CDROM');
    case 'cloudinit':
      return device('Cloud-init drive', 'CDROM');
    case 'efidisk':
      return device('EFI disk', 'Disk');
    case 'tpmstate':
      return device('TPM', 'Disk');
    case 'unused':
      return device('Unused disk', 'Disk');
    case 'rootfs':
      return { ...device('Root disk', 'Disk'), removable: undefined };
    case 'mp':
      return device('Mount point', 'Disk', [SIZE, MOUNT_PATH, READ_ONLY, flag('backup', 'Back up', true)]);
    case 'net':
      return networkDevice(guest, key);
    case 'serial':
      return device('Serial port', 'HWType');
    default:
      return /^(audio|dev|hostpci|parallel|rng|usb|virtiofs)\d+$/.test(key) ? device('Device', 'HWType') : undefined;
  }
}

/** Returns the settings that every guest has, followed by this guest's devices. */
export function hardwareOf({ guest, current, next }: Configuration): GuestSetting[] {
  const devices = Object.entries({ ...current, ...next }).flatMap(([key, value]) => deviceOf(guest, key, value) ?? []);
  return [...(guest.type === 'qemu' ? VM : CONTAINER), ...devices.sort((a, b) => compareText(a.label, b.label))];
}

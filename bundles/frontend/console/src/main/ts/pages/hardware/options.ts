/** The forms of a guest's options and of cloud-init. */

import { compareText } from '../../api/resources';
import { flag, whole, type Field, type Values } from '../../ui/fields';
import { yesNo } from '../../ui/format';
import { settingOf, within } from '../../ui/settings';
import { ADDRESSES, CLOUD_PASSWORD, CLOUD_USER, NAME, OS_TYPE, SSH_KEYS } from '../guest/fields';
import type { Area, Configuration, GuestSetting } from './configuration';
import { BOOT_FORMAT, kindOf, SSH_KEYS_FORMAT } from './keys';

const single = (area: Area, field: Field): GuestSetting => ({ area, ...settingOf(field) });
const toggle = (area: Area, name: string, label: string, checked = false) =>
  single(area, { ...flag(name, label, checked), placeholder: yesNo(checked) });

const DNS: Field[] = [
  { name: 'nameserver', label: 'DNS servers', placeholder: 'As on the node', help: 'Addresses, separated by spaces.' },
  { name: 'searchdomain', label: 'DNS domain', placeholder: 'As on the node' },
];

const COMMON: GuestSetting[] = [
  single('Options', { name: 'description', label: 'Notes', type: 'textarea' }),
  single('Options', { name: 'tags', label: 'Tags', help: 'Separated by semicolons.' }),
  toggle('Options', 'onboot', 'Start with the node'),
  {
    area: 'Options',
    main: 'order',
    ...settingOf(
      whole('startup.order', 'Start order', 0, 'Any'),
      whole('startup.up', 'Delay after start (s)', 0),
      whole('startup.down', 'Shutdown timeout (s)', 0),
    ),
  },
  toggle('Options', 'protection', 'Protect from deletion'),
];

export function keysOfKind(config: Values, ...kinds: string[]): string[] {
  return Object.keys(config)
    .filter((key) => kinds.includes(kindOf(key, config[key])))
    .sort(compareText);
}

function bootOrder(config: Values): GuestSetting {
  const options = keysOfKind(config, 'disk', 'cdrom', 'net');
  const length = Math.max(options.length, (config.boot ?? '').split(';').length);
  const fields = Array.from({ length }, (_, index) => ({ name: `boot.${index + 1}`, label: `Device ${index + 1}`, options }));
  return { label: 'Boot order', area: 'Disk', fields, ...BOOT_FORMAT };
}

export function optionsOf({ guest, next }: Configuration): GuestSetting[] {
  if (guest.type === 'lxc') {
    const features = within('features', [flag('nesting', 'Nesting'), flag('keyctl', 'keyctl'), flag('fuse', 'FUSE')]);
    return [
      ...[NAME.lxc, ...DNS].map((field) => single('Network', field)),
      ...COMMON,
      { label: 'Features', area: 'Options', fields: features },
    ];
  }
  return [
    single('Options', NAME.qemu),
    ...COMMON,
    single('Options', OS_TYPE),
    bootOrder(next),
    { ...toggle('Options', 'agent.enabled', 'Guest agent'), main: 'enabled' },
    toggle('HWType', 'tablet', 'Tablet pointer', true),
    toggle('HWType', 'kvm', 'Use KVM', true),
  ];
}

export function cloudInitOf({ next }: Configuration): GuestSetting[] {
  const area = 'Cloudinit';
  return [
    single(area, CLOUD_USER),
    { ...single(area, { ...CLOUD_PASSWORD, required: true }), removable: 'cipassword' },
    { ...single(area, SSH_KEYS), ...SSH_KEYS_FORMAT },
    ...DNS.map((field) => single(area, field)),
    toggle(area, 'ciupgrade', 'Upgrade packages', true),
    ...keysOfKind(next, 'net').map((key): GuestSetting => ({
      label: `Addresses (${key})`,
      area,
      fields: within(key.replace('net', 'ipconfig'), ADDRESSES),
    })),
  ];
}

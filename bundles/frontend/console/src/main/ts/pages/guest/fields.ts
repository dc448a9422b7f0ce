/** The fields that the creation wizards share with the forms of existing guests. */

import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import { isGuest, useResources } from '../../api/resources';
import type { Reply } from '../../api/routes';
import { labeled, optionsFrom, whole, type Field, type Values } from '../../ui/fields';

export const NAME = { qemu: { name: 'name', label: 'Name' }, lxc: { name: 'hostname', label: 'Host name' } };

export const OS_TYPE: Field = {
  name: 'ostype',
  label: 'Operating system',
  options: labeled({ l26: 'Linux', win11: 'Windows 11, 2022 or 2025', win10: 'Windows 10, 2016 or 2019', other: 'Other' }),
};

export const CPU_TYPE: Field = {
  name: 'cputype',
  label: 'CPU type',
  options: ['x86-64-v2', 'x86-64-v2-AES', 'x86-64-v3', 'x86-64-v4', 'host', 'kvm64', 'qemu64'],
  help: 'With host, the VM can migrate live only between identical processors.',
};

export const BUS: Field = {
  name: 'bus',
  label: 'Bus',
  required: true,
  options: labeled({ scsi: 'SCSI', virtio: 'VirtIO block', sata: 'SATA', ide: 'IDE' }),
};

export const SIZE: Field = {
  name: 'size',
  label: 'Size (GiB)',
  required: true,
  check: (value) => (/^\d+(\.\d+)?$/.test(value) ? '' : 'Enter a number, such as 32 or 0.5.'),
};

export const MODEL: Field = {
  name: 'model',
  label: 'Model',
  required: true,
  options: ['virtio', 'e1000', 'e1000e', 'rtl8139', 'vmxnet3'],
};

export const VLAN = whole('tag', 'VLAN tag', 1, 'None');

function address(name: string, label: string, pattern: RegExp, expected: string): Field {
  return { name, label, check: (value) => (pattern.test(value) ? '' : `Enter ${expected}.`) };
}

export const ADDRESSES: Field[] = [
  {
    ...address('ip', 'IPv4 address', /^(dhcp|manual|[\d.]+\/\d+)$/, 'dhcp, or an address with its prefix length'),
    help: 'Such as dhcp or 192.0.2.10/24.',
  },
  address('gw', 'IPv4 gateway', /^[\d.]+$/, 'one IPv4 address'),
  address('ip6', 'IPv6 address', /^(auto|dhcp|manual|[\da-f:.]+\/\d+)$/i, 'auto, dhcp, or an address with its prefix length'),
  address('gw6', 'IPv6 gateway', /^[\da-f:.]+$/i, 'one IPv6 address'),
];

export const CLOUD_USER: Field = { name: 'ciuser', label: 'User', placeholder: 'Default of the image' };

export const CLOUD_PASSWORD: Field = { name: 'cipassword', label: 'Password', type: 'password' };

export const SSH_KEYS: Field = {
  name: 'sshkeys',
  label: 'SSH public keys',
  type: 'textarea',
  help: 'One key per line.',
  check: (value) => (value.includes('PRIVATE KEY') ? 'This is a private key. Enter the content of the .pub file.' : ''),
};

export type Bridges = Reply<'GET nodes/{node}/network'>;

export const bridgesPath = (node: string): string => route`nodes/${node}/network?type=bridge`;

/** Returns the field `bridge`. Without `node`, the form's field of that name applies. */
export function bridgeField(node?: string): Field {
  const options = (values: Values) =>
    optionsFrom<Bridges>(bridgesPath(node ?? values.node ?? ''), (all) => all.map(({ iface }) => iface));
  return {
    name: 'bridge',
    label: 'Bridge',
    options,
    help: 'The node needs a Linux bridge, such as vmbr0 in /etc/network/interfaces.',
  };
}

/** Returns the field for the ID of a new guest, which proposes the next free one. */
export function useIdField(name: string): Field {
  const next = useQuery<Reply<'GET cluster/nextid'>>('cluster/nextid', { seconds: 0 }).data;
  const resources = useResources().data ?? [];
  const field = whole(name, 'ID', 100);
  const isTaken = (id: string) => resources.some((one) => isGuest(one) && one.vmid === Number(id));
  return {
    ...field,
    required: true,
    preset: () => next?.toString(),
    check: (id, values) => (isTaken(id) ? `Guest ${id} already exists. Enter another ID.` : field.check!(id, values)),
  };
}

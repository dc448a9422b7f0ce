/** The keys of each storage type. */

import { flag, labeled, type Field, type Values } from '../../ui/fields';

interface StorageType {
  label: string;
  contents: Values;
  /** The required keys name the location, and cannot change. */
  fields: Field[];
}

const VMS = { images: 'VM disks' };
const BLOCKS = { ...VMS, rootdir: 'Container volumes' };
const FILES = {
  ...BLOCKS,
  iso: 'ISO images',
  vztmpl: 'Container templates',
  import: 'Disk images to import',
  backup: 'Backups',
  snippets: 'Snippets',
};

const SERVER = { name: 'server', label: 'Server', required: true };
const GROUP = { name: 'vgname', label: 'Volume group', required: true };
const SHARED = { ...flag('shared', 'Shared'), help: 'Select this only if all nodes already see the same data there.' };
const MOUNT = { name: 'options', label: 'Mount options' };
const USER = { name: 'username', label: 'User name' };

export const TYPES: Record<string, StorageType> = {
  dir: { label: 'Directory', contents: FILES, fields: [{ name: 'path', label: 'Directory', required: true }, SHARED] },
  nfs: { label: 'NFS', contents: FILES, fields: [SERVER, { name: 'export', label: 'Export', required: true }, MOUNT] },
  cifs: {
    label: 'SMB/CIFS',
    contents: FILES,
    fields: [
      SERVER,
      { name: 'share', label: 'Share', required: true },
      USER,
      { name: 'password', label: 'Password', type: 'password' },
      { name: 'domain', label: 'Domain' },
      MOUNT,
    ],
  },
  lvm: { label: 'LVM', contents: BLOCKS, fields: [GROUP, SHARED, flag('saferemove', 'Zero deleted volumes')] },
  lvmthin: {
    label: 'LVM thin pool',
    contents: BLOCKS,
    fields: [GROUP, { name: 'thinpool', label: 'Thin pool', required: true }],
  },
  rbd: {
    label: 'Ceph RBD',
    contents: VMS,
    fields: [
      { name: 'pool', label: 'Pool', required: true },
      { name: 'monhost', label: 'Monitors', placeholder: 'From ceph.conf', help: 'Addresses, separated by spaces.' },
      { ...USER, placeholder: 'admin' },
      {
        name: 'keyring',
        label: 'Key',
        type: 'password',
        help: 'The output of "ceph auth get-key client.USER".',
        check: (value) => (/^[A-Za-z0-9+/]+=*$/.test(value.trim()) ? '' : 'Enter only the key, not the whole keyring.'),
      },
    ],
  },
};

function commonFields(type: string | undefined, nodes: string[]): Field[] {
  return [
    {
      name: 'content',
      label: 'Content',
      type: 'multi',
      required: true,
      options: (values) => labeled(TYPES[type ?? values.type ?? '']?.contents ?? FILES),
    },
    { name: 'nodes', label: 'Nodes', type: 'multi', options: nodes, help: 'Without a selection, all nodes have the storage.' },
    flag('disable', 'Disabled'),
  ];
}

/** Returns the fields of a new storage, which follow the selected type. */
export function additionFields(nodes: string[]): Field[] {
  const types = Object.entries(TYPES);
  return [
    { name: 'type', label: 'Type', required: true, options: types.map(([value, { label }]) => ({ value, label })) },
    { name: 'storage', label: 'ID', required: true },
    ...types.flatMap(([type, { fields }]) =>
      fields.map((field) => ({ ...field, when: (values: Values) => values.type === type })),
    ),
    ...commonFields(undefined, nodes),
  ];
}

/** Returns the fields of an existing storage. The type of a plugin has only the common ones. */
export function editFields(type: string, nodes: string[]): Field[] {
  const own = (TYPES[type]?.fields ?? []).map((field) => ({ ...field, disabled: field.required, required: false }));
  return [...own, ...commonFields(type, nodes)];
}

/** Converts the key of a Ceph user to the keyring that the API takes. */
export function withKeyring(values: Values): Values {
  const { keyring, username } = values;
  return keyring ? { ...values, keyring: `[client.${username || 'admin'}]\n\tkey = ${keyring.trim()}\n` } : values;
}

export function locationOf(definition: Values): string {
  const fields = TYPES[definition.type ?? '']?.fields ?? [];
  return fields.flatMap(({ name, required }) => (required && definition[name]) || []).join(' ');
}

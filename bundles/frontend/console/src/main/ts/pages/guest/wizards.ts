/** The steps of the creation wizards, between the first and the last one. */

import { flag, labeled, whole, type Field, type Values } from '../../ui/fields';
import { sourceFields, storageField, type Place } from '../storage/choices';
import {
  ADDRESSES,
  bridgeField,
  BUS,
  CLOUD_PASSWORD,
  CLOUD_USER,
  CPU_TYPE,
  MODEL,
  OS_TYPE,
  SIZE,
  SSH_KEYS,
  VLAN,
} from './fields';

const imports = ({ source }: Values) => source === 'image';
const usesCloudInit = (values: Values) => imports(values) && values.cloudinit === '1';
const hasNetwork = ({ bridge }: Values) => Boolean(bridge);

const only = (when: Field['when'], ...fields: Field[]) => fields.map((field) => ({ ...field, when }));
const preset = (field: Field, value: string): Field => ({ ...field, required: true, preset: () => value });

/** Only Linux has the VirtIO drivers in its installer. */
const byDrivers = (field: Field, linux: string, other: string): Field => ({
  ...field,
  preset: ({ ostype }) => (ostype === 'l26' ? linux : other),
});

/** The installer of Windows 11 refuses smaller or older hardware. */
const byMinimum = (field: Field, windows11: string, other: string): Field => ({
  ...field,
  preset: ({ ostype }) => (ostype === 'win11' ? windows11 : other),
});

const CORES = whole('cores', 'Cores', 1);
const MEMORY = whole('memory', 'Memory (MiB)', 16);
const NETWORK = [{ ...bridgeField(), placeholder: 'No network' }, ...only(hasNetwork, VLAN, flag('firewall', 'Firewall', true))];

function repetitionOf(name: string): Field {
  return {
    name: 'repetition',
    label: 'Repeat password',
    type: 'password',
    required: true,
    when: (values) => Boolean(values[name]) && (name === 'password' || usesCloudInit(values)),
    check: (value, values) => (value === values[name] ? '' : 'The passwords differ.'),
  };
}

export function vmSteps(place: Place): Record<string, Field[]> {
  const sources = labeled({ iso: 'ISO image', image: 'Disk image, such as a cloud image', none: 'No medium' });
  return {
    System: [
      preset({ name: 'source', label: 'Install from', options: sources }, 'iso'),
      ...sourceFields(place, 'iso', ({ source }) => source === 'iso'),
      ...sourceFields(place, 'image', imports),
      preset(OS_TYPE, 'l26'),
      byMinimum(flag('uefi', 'UEFI with Secure Boot'), '1', '0'),
      byMinimum(flag('tpm', 'TPM'), '1', '0'),
      { ...flag('agent', 'Guest agent'), help: 'Select this if the VM will run qemu-guest-agent.' },
      ...only(imports, flag('cloudinit', 'Cloud-init', true)),
    ],
    Login: [...only(usesCloudInit, CLOUD_USER, CLOUD_PASSWORD), repetitionOf('cipassword'), ...only(usesCloudInit, SSH_KEYS)],
    Hardware: [
      storageField(place, 'images'),
      ...only((values) => !imports(values), byMinimum(SIZE, '64', '32')),
      byDrivers(BUS, 'scsi', 'ide'),
      byMinimum(CORES, '2', '1'),
      preset(CPU_TYPE, 'x86-64-v2-AES'),
      byMinimum(MEMORY, '4096', '2048'),
    ],
    Network: [
      ...NETWORK,
      ...only(hasNetwork, byDrivers(MODEL, 'virtio', 'e1000')),
      ...only((values) => hasNetwork(values) && usesCloudInit(values), ...ADDRESSES),
    ],
  };
}

export function containerSteps(place: Place): Record<string, Field[]> {
  const password: Field = {
    name: 'password',
    label: 'Root password',
    type: 'password',
    help: 'Enter a password, a key, or both.',
  };
  return {
    System: [
      ...sourceFields(place, 'ostemplate'),
      { ...flag('unprivileged', 'Unprivileged', true), help: 'The root user of a privileged container can take over the node.' },
      ...only(({ unprivileged }) => unprivileged === '1', { ...flag('nesting', 'Nesting', true), help: 'systemd needs this.' }),
    ],
    Login: [
      { ...password, required: true, when: (values) => !values['ssh-public-keys'] },
      { ...password, when: (values) => Boolean(values['ssh-public-keys']) },
      repetitionOf('password'),
      { ...SSH_KEYS, name: 'ssh-public-keys' },
    ],
    Hardware: [
      storageField(place, 'rootdir'),
      preset(SIZE, '8'),
      preset(CORES, '1'),
      preset(MEMORY, '512'),
      preset(whole('swap', 'Swap (MiB)', 0), '512'),
    ],
    Network: [...NETWORK, ...only(hasNetwork, ...ADDRESSES)],
  };
}

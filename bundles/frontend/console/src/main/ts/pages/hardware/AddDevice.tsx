import type { VNode } from 'preact';
import type { Params } from '../../api/http';
import { Action } from '../../ui/Action';
import { flag, type Field, type Values } from '../../ui/fields';
import { formOf, updateOf } from '../../ui/settings';
import { EFI_DISK, newDisk, TPM_STATE } from '../guest/creation';
import { BUS, SIZE } from '../guest/fields';
import { titleOf } from '../guest/guest';
import { DISK_CONTENT, sourceFields, storageField, usePlace } from '../storage/choices';
import { changing, type Area, type Configuration } from './configuration';
import { MOUNT_PATH, networkDevice } from './devices';
import { freeKey } from './keys';

interface Props {
  config: Configuration;
}

const NO_SLOT = 'The guest has no free slot for this device.';

/** Returns the field that selects where a volume is attached, and a function that returns the parameters for it. */
export function attachmentOf(config: Configuration): [Field, (volume: string, values: Values) => Params] {
  if (config.guest.type === 'lxc') {
    return [MOUNT_PATH, (volume, { mp }) => ({ [freeKey(config, 'mp')]: `${volume},mp=${mp},backup=1` })];
  }
  const field: Field = {
    ...BUS,
    preset: () => (config.next.ostype?.startsWith('w') ? 'sata' : 'scsi'),
    check: (bus) => (freeKey(config, bus) ? '' : NO_SLOT),
  };
  return [field, (volume, { bus = '' }) => ({ [freeKey(config, bus)]: volume })];
}

function naming({ guest }: Configuration, noun: string) {
  return { label: `Add ${noun}`, title: `Add ${noun} to ${titleOf(guest)}`, confirm: 'Add' };
}

export function AddDisk({ config }: Props): VNode {
  const { type, node } = config.guest;
  const place = usePlace(node);
  const [position, attach] = attachmentOf(config);
  const imports = (values: Values) => values.import === '1';
  const fields = [
    position,
    storageField(place, DISK_CONTENT[type]),
    { ...flag('import', 'Import a disk image'), when: () => type === 'qemu' },
    ...sourceFields(place, 'image', imports),
    { ...SIZE, when: (values: Values) => !imports(values) },
  ];
  return (
    <Action
      {...naming(config, type === 'qemu' ? 'disk' : 'mount point')}
      fields={fields}
      {...changing(config, 'Disk', (values) => attach(newDisk(values, config.next.scsihw), values))}
    />
  );
}

export function AddNetwork({ config }: Props): VNode {
  const key = freeKey(config, 'net');
  const device = networkDevice(config.guest, key);
  const proposal = config.guest.type === 'qemu' ? 'virtio' : `name=${key.replace('net', 'eth')},ip=dhcp`;
  return (
    <Action
      {...naming(config, 'network device')}
      unavailable={!key && NO_SLOT}
      {...formOf(device, { [key]: `${proposal},firewall=1` })}
      {...changing(config, 'Network', (values) => updateOf(device, {}, values))}
    />
  );
}

/** A value that starts with a colon allocates a volume, and follows the storage's ID. */
const PLAIN_DEVICES = {
  'CD drive': { area: 'CDROM', prefixes: ['ide', 'sata'], value: 'none,media=cdrom' },
  'cloud-init drive': { area: 'Cloudinit', prefixes: ['ide', 'sata'], value: ':cloudinit' },
  'EFI disk': { area: 'Disk', prefixes: ['efidisk'], value: `:${EFI_DISK}` },
  TPM: { area: 'Disk', prefixes: ['tpmstate'], value: `:${TPM_STATE}` },
  'serial port': { area: 'HWType', prefixes: ['serial'], value: 'socket' },
} satisfies Record<string, { area: Area; prefixes: string[]; value: string }>;

/** Adds a device without options to a VM. */
export function AddDevice({ config, noun }: Props & { noun: keyof typeof PLAIN_DEVICES }): VNode {
  const { area, prefixes, value } = PLAIN_DEVICES[noun];
  const place = usePlace(config.guest.node);
  const key = freeKey(config, ...prefixes);
  return (
    <Action
      {...naming(config, noun)}
      unavailable={!key && NO_SLOT}
      fields={value.startsWith(':') ? [storageField(place, 'images')] : []}
      {...changing(config, area, ({ storage = '' }) => ({ [key]: storage + value }))}
    />
  );
}

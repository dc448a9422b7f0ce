/** Translates the answers of the creation wizards to parameters, with the defaults of Proxmox VE's wizards. */

import type { Params } from '../../api/http';
import type { Values } from '../../ui/fields';
import { formatProperties } from '../../ui/settings';

export const EFI_DISK = '1,efitype=4m,pre-enrolled-keys=1';
export const TPM_STATE = '1,version=v2.0';

const ifOn = (flag: string | undefined) => (flag === '1' ? flag : undefined);

function given(params: Params): Params {
  return Object.fromEntries(Object.entries(params).filter(([, value]) => value));
}

/** Returns the value that allocates a disk: an empty one, or a copy of `image`. */
export function newDisk({ storage, size, image, bus }: Values, scsihw: string | undefined): string {
  const hasThread = bus === 'virtio' || (bus === 'scsi' && scsihw === 'virtio-scsi-single');
  return formatProperties(
    { file: `${storage}:${image ? 0 : size}`, 'import-from': image, iothread: hasThread ? '1' : '' },
    'file',
  );
}

export function vmParameters(values: Values): Params {
  const { vmid, name, pool, ostype, cores, memory, storage, iso, bridge, model, tag, ciuser, cipassword, ip, gw, ip6, gw6 } =
    values;
  const scsihw = 'virtio-scsi-single';
  const disk = `${values.bus}0`;
  const cloudInit = ifOn(values.cloudinit);
  return given({
    vmid,
    name,
    pool,
    ostype,
    cores,
    memory,
    scsihw,
    cpu: values.cputype,
    ...(ifOn(values.uefi) && { machine: 'q35', bios: 'ovmf', efidisk0: `${storage}:${EFI_DISK}` }),
    tpmstate0: ifOn(values.tpm) && `${storage}:${TPM_STATE}`,
    [disk]: newDisk(values, scsihw),
    ide2: cloudInit ? `${storage}:cloudinit` : `${iso ?? 'none'},media=cdrom`,
    net0: bridge && formatProperties({ model, bridge, tag, firewall: ifOn(values.firewall) }, 'model'),
    boot: `order=${[disk, !cloudInit && 'ide2', bridge && 'net0'].filter(Boolean).join(';')}`,
    serial0: values.image && 'socket', // cloud images use it as their console
    agent: ifOn(values.agent),
    ciuser,
    cipassword,
    sshkeys: encodeURIComponent(values.sshkeys ?? ''),
    ipconfig0: formatProperties({ ip, gw, ip6, gw6 }),
    start: ifOn(values.start),
  });
}

export function containerParameters(values: Values): Params {
  const { vmid, hostname, pool, ostemplate, password, unprivileged, cores, memory, swap, bridge, tag, ip, gw, ip6, gw6 } = values;
  return given({
    vmid,
    hostname,
    pool,
    ostemplate,
    password,
    unprivileged,
    cores,
    memory,
    swap,
    'ssh-public-keys': values['ssh-public-keys'],
    features: ifOn(values.nesting) && 'nesting=1',
    rootfs: `${values.storage}:${values.size}`,
    net0: bridge && formatProperties({ name: 'eth0', bridge, tag, firewall: ifOn(values.firewall), ip, gw, ip6, gw6 }),
    start: ifOn(values.start),
  });
}

/** The numbered keys of a guest's devices, and their special formats. */

import type { Values } from '../../ui/fields';
import { formatProperties, parseProperties, type Setting } from '../../ui/settings';

type Format = Pick<Setting, 'decode' | 'encode'>;

const SLOTS: Record<string, number> = { ide: 4, sata: 6, scsi: 31, virtio: 16, net: 32, serial: 4, mp: 256 };

/** Returns the first free key, such as `scsi1`, of the first prefix that has one; empty if there is none. */
export function freeKey({ current, next }: { current: Values; next: Values }, ...prefixes: string[]): string {
  const keys = prefixes.flatMap((prefix) => Array.from({ length: SLOTS[prefix] ?? 1 }, (_, index) => prefix + index));
  return keys.find((key) => !(key in current || key in next)) ?? '';
}

/** Returns `disk`, `cdrom` or `cloudinit` for a VM's drive, and otherwise the key without its number. */
export function kindOf(key: string, value = ''): string {
  if (!/^(ide|sata|scsi|virtio)\d+$/.test(key)) {
    return key.replace(/\d+$/, '');
  }
  if (/(:|[:/]vm-\d+-)cloudinit(\.\w+)?(,|$)/.test(value)) {
    return 'cloudinit';
  }
  return parseProperties(value).media === 'cdrom' ? 'cdrom' : 'disk';
}

/** A VM's network device has `MODEL=MAC` in place of two properties. */
export const NIC_FORMAT: Format = {
  decode: (stored) => stored.replace(/(^|,)(?!macaddr=)([\w-]+)=((?:[\da-f]{2}:){5}[\da-f]{2})/i, '$1$2,macaddr=$3'),
  encode: (text) => {
    const { model = '', macaddr, ...others } = parseProperties(text, 'model');
    return macaddr ? formatProperties({ [model]: macaddr, ...others }) : text;
  },
};

/** Turns `order=A;B` into the properties `1=A,2=B`. An order replaces the older form, such as `cdn`. */
export const BOOT_FORMAT: Format = {
  decode: (stored) =>
    parseProperties(stored)
      .order?.split(';')
      .map((device, index) => `${index + 1}=${device}`)
      .join(',') ?? stored,
  encode: (text) => {
    const devices = Object.entries(parseProperties(text)).flatMap(([place, device]) => (Number(place) ? [device] : []));
    return `order=${[...new Set(devices)].join(';')}`;
  },
};

export const SSH_KEYS_FORMAT: Format = {
  // Unlike decodeURIComponent, this accepts a stray percent sign.
  decode: (stored) => new URLSearchParams(`keys=${stored.replace(/[+&]/g, encodeURIComponent)}`).get('keys') ?? '',
  encode: encodeURIComponent,
};

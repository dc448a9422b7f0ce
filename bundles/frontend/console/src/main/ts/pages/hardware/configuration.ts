/** Reads and changes a guest's configuration. */

import { pvesh } from '../../api/commands';
import type { ApiRequest, Params } from '../../api/http';
import { useQuery, type Query } from '../../api/query';
import type { GuestResource } from '../../api/resources';
import type { ItemOf } from '../../api/routes';
import type { ActionProps } from '../../ui/Action';
import { valuesOf, type Values } from '../../ui/fields';
import type { Setting } from '../../ui/settings';
import { guestCommand, pathOf, privilegeOn } from '../guest/guest';

export type Entry = ItemOf<'GET nodes/{node}/qemu/{vmid}/pending'> & { value?: string | number; pending?: string | number };

/** The last parts of the privileges `VM.Config.*`. */
export const AREAS = ['Options', 'CPU', 'Memory', 'Disk', 'Network', 'HWType', 'CDROM', 'Cloudinit'] as const;

export type Area = (typeof AREAS)[number];

export interface GuestSetting extends Setting {
  area: Area;
  /** The key that the user can remove. */
  removable?: string;
}

export interface Configuration {
  guest: GuestResource;
  entries: Entry[];
  current: Values;
  /** The values with the pending changes, which the forms edit. */
  next: Values;
}

export function useConfiguration(guest: GuestResource): Query<Configuration> {
  const { data: entries, error } = useQuery<Entry[]>(`${pathOf(guest)}/pending`);
  if (!entries) {
    return { error };
  }
  const values = (pick: (entry: Entry) => unknown) =>
    valuesOf(Object.fromEntries(entries.map((entry) => [entry.key, pick(entry)])));
  const next = values((entry) => !entry.delete && (entry.pending ?? entry.value));
  return { data: { guest, entries, current: values(({ value }) => value), next }, error };
}

/** Returns the properties of an action that changes keys. An import runs as a task, because it can take long. */
export function changing(
  { guest, current }: Configuration,
  area: Area,
  params: (values: Values) => Params,
): Pick<ActionProps<unknown>, 'needs' | 'request' | 'cli'> {
  const request = (values: Values, digest?: string): ApiRequest => ({
    method: values.image ? 'POST' : 'PUT',
    path: `${pathOf(guest)}/config`,
    params: { ...params(values), digest },
  });
  return {
    needs: privilegeOn(guest, `VM.Config.${area}`),
    request: (values) => request(values, current.digest),
    // qm would show the password, and takes a file for the keys.
    cli: (values) =>
      values.cipassword || values.sshkeys ? pvesh(request(values), ['cipassword']) : guestCommand(guest, 'set', params(values)),
  };
}

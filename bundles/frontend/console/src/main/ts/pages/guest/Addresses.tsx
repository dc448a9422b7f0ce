import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import type { GuestResource } from '../../api/resources';
import { sentence } from '../../ui/format';
import { addressesOf } from './agent';
import { pathOf } from './guest';

/** The IP addresses that a VM's agent reports. */
export function Addresses({ guest }: { guest: GuestResource }): VNode {
  const { data, error } = useQuery<{ result: unknown }>(`${pathOf(guest)}/agent/network-get-interfaces`, {
    seconds: 15,
    events: false,
  });
  if (error || !data) {
    return <span class="quiet">{error ? sentence(error.message) : 'Waiting for the guest agent…'}</span>;
  }
  return <span class="lines">{addressesOf(data.result).join('\n') || 'None'}</span>;
}

import { command } from '../../api/commands';
import { route, type Params } from '../../api/http';
import type { GuestResource } from '../../api/resources';
import type { Need } from '../../api/rights';

/** Returns the guest's path in the API. */
export function pathOf({ node, type, vmid }: GuestResource): string {
  return route`nodes/${node}/${type}/${vmid}`;
}

/** For `Page.applies`. */
export function isVm({ guest }: { guest: GuestResource }): boolean {
  return guest.type === 'qemu';
}

/** Returns the reason to disable an action that needs a stopped guest. */
export function unlessStopped({ status }: GuestResource): string | false {
  return status !== 'stopped' && 'Shut the guest down first.';
}

export function titleOf({ type, vmid }: GuestResource): string {
  return `${type === 'qemu' ? 'VM' : 'container'} ${vmid}`;
}

export function privilegeOn({ vmid }: GuestResource, privilege: string): Need {
  return [privilege, `/vms/${vmid}`];
}

/** Formats a command of `qm` or `pct`, which must run on the guest's node. */
export function guestCommand({ type, vmid, node }: GuestResource, verb: string, options?: Params, ...more: string[]): string {
  return `${command([type === 'qemu' ? 'qm' : 'pct', verb, vmid, ...more], options)}  # on ${node}`;
}

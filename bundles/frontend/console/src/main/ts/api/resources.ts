/** The lists that the frame and most pages share. */

import { belowProxmox } from './host';
import { useQuery, type Query } from './query';
import { denial } from './rights';

interface Metrics {
  id: string;
  cpu?: number;
  maxcpu?: number;
  mem?: number;
  maxmem?: number;
  disk?: number;
  maxdisk?: number;
  uptime?: number;
}

export interface NodeResource extends Metrics {
  type: 'node';
  node: string;
  status: string;
  hastate?: string;
}

export interface GuestResource extends Metrics {
  type: 'qemu' | 'lxc';
  vmid: number;
  node: string;
  status: string;
  name?: string;
  lock?: string;
  tags?: string;
  pool?: string;
  hastate?: string;
  template?: number;
}

export interface StorageResource extends Metrics {
  type: 'storage';
  storage: string;
  node: string;
  status: string;
  plugintype: string;
  content: string;
  shared: number;
}

export interface PoolResource extends Metrics {
  type: 'pool';
  pool: string;
}

export type Resource = NodeResource | GuestResource | StorageResource | PoolResource;

export const TYPE_NAMES: Record<Resource['type'], string> = {
  node: 'Node',
  qemu: 'Virtual machine',
  lxc: 'Container',
  storage: 'Storage',
  pool: 'Pool',
};

const filtered = new WeakMap<Resource[], Resource[]>();

/** Reads `/cluster/resources`, without the types that have no page. */
export function useResources(): Query<Resource[]> {
  const { data, error } = useQuery<Resource[]>('cluster/resources', { seconds: 5 });
  if (data && !filtered.has(data)) {
    filtered.set(
      data,
      data.filter(({ type }) => (belowProxmox ? type === 'node' : type in TYPE_NAMES)),
    );
  }
  return { data: data && filtered.get(data), error };
}

/** Returns the configured nodes, sorted by name. */
export function useNodes(): NodeResource[] {
  return (useResources().data ?? []).filter((one) => one.type === 'node').sort((a, b) => compareText(a.node, b.node));
}

/** Returns the names of the online nodes, without `except`. */
export function useOnlineNodes(except?: string): string[] {
  return useNodes().flatMap(({ node, status }) => (status === 'online' && node !== except ? [node] : []));
}

export function isGuest(resource: Resource): resource is GuestResource {
  return resource.type === 'qemu' || resource.type === 'lxc';
}

/** Returns the status to show. The API reports a template as stopped. */
export function statusOf(resource: NodeResource | GuestResource | StorageResource): string {
  return isGuest(resource) && resource.template ? 'template' : resource.status;
}

/** Orders text with its numbers by value, so that n2 precedes n10. */
export const compareText = new Intl.Collator('en', { numeric: true }).compare;

export function nameOf(resource: Resource): string {
  switch (resource.type) {
    case 'node':
      return resource.node;
    case 'storage':
      return `${resource.storage} (${resource.node})`;
    case 'pool':
      return resource.pool;
    default:
      return resource.name ? `${resource.vmid} (${resource.name})` : String(resource.vmid);
  }
}

/** Returns the text that a search matches. */
export function keywordsOf(resource: Resource): string {
  const more = isGuest(resource) ? [resource.node, resource.tags, resource.pool] : [];
  return [nameOf(resource), resource.type, ...more].join(' ');
}

export interface StatusEntry {
  type: 'cluster' | 'node';
  name: string;
  quorate?: number;
  online?: number;
  local?: number;
  nodeid?: number;
  ip?: string;
  problems?: unknown;
}

/** Reads `/cluster/status`, if the user may. A standalone node has no entry of the type `cluster`. */
export function useClusterStatus(): Query<StatusEntry[]> {
  return useQuery<StatusEntry[]>(denial(['Sys.Audit', '/']) ? null : 'cluster/status');
}

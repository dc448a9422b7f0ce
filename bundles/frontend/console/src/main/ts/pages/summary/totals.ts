/** Counts the resources of the datacenter. */

import { isGuest, type Resource, type StorageResource } from '../../api/resources';

export interface Totals {
  nodes: { all: number; online: number };
  guests: { all: number; running: number; stopped: number };
  storage: { all: number; available: number; used: number; size: number };
}

/** Templates are not counted. A shared storage counts once, and as available only if all online nodes that have it can use it. */
export function totalsOf(resources: Resource[]): Totals {
  const nodes = resources.filter((one) => one.type === 'node');
  const online = new Set(nodes.filter(({ status }) => status === 'online').map(({ node }) => node));
  const guests = resources.filter(isGuest).filter(({ template }) => !template);
  const inState = (state: string) => guests.filter(({ status }) => status === state).length;
  const byStorage = new Map<string, StorageResource[]>();
  for (const view of resources.filter((one) => one.type === 'storage')) {
    const key = view.shared ? `shared ${view.storage}` : view.id;
    byStorage.set(key, [...(byStorage.get(key) ?? []), view]);
  }
  const storages = [...byStorage.values()].map((views) => views.filter(({ node }) => online.has(node)));
  const measured = storages.map((views) => views.find(({ status }) => status === 'available'));
  return {
    nodes: { all: nodes.length, online: online.size },
    guests: { all: guests.length, running: inState('running'), stopped: inState('stopped') },
    storage: {
      all: storages.length,
      available: storages.filter((views) => views.length > 0 && views.every(({ status }) => status === 'available')).length,
      used: measured.reduce((sum, one) => sum + (one?.disk ?? 0), 0),
      size: measured.reduce((sum, one) => sum + (one?.maxdisk ?? 0), 0),
    },
  };
}

/** The pages of each kind of object, in the order of the menu. Each directory lists its own in `pages.ts`. */

import type { GuestResource, NodeResource, PoolResource, StorageResource } from '../api/resources';
import type { Page } from '../frame/page';
import * as access from './access/pages';
import * as activity from './activity/pages';
import * as backup from './backup/pages';
import * as cluster from './cluster/pages';
import * as fencing from './fencing/pages';
import * as files from './files/pages';
import * as firewall from './firewall/pages';
import * as guest from './guest/pages';
import * as ha from './ha/pages';
import * as hardware from './hardware/pages';
import * as node from './node/pages';
import * as notifications from './notifications/pages';
import * as options from './options/pages';
import * as plugins from './plugins/pages';
import * as replication from './replication/pages';
import * as resources from './resources/pages';
import * as screen from './screen/pages';
import * as storage from './storage/pages';
import * as summary from './summary/pages';
import * as terminal from './terminal/pages';
import * as timeline from './timeline/pages';

const DATACENTER_PAGES: Page[] = [
  ...summary.datacenter,
  ...resources.datacenter,
  ...cluster.datacenter,
  ...ha.datacenter,
  ...fencing.datacenter,
  ...replication.datacenter,
  ...backup.datacenter,
  ...options.datacenter,
  ...storage.datacenter,
  ...notifications.datacenter,
  ...files.datacenter,
  ...firewall.datacenter,
  ...plugins.datacenter,
  ...access.datacenter,
  ...timeline.datacenter,
  ...activity.datacenter,
];

/** Returns the datacenter's pages, including the panels of plugins. */
export function useDatacenterPages(): Page[] {
  return [...DATACENTER_PAGES, ...plugins.usePanels()];
}

export const NODE_PAGES: Page<{ node: NodeResource }>[] = [
  ...node.summary,
  ...resources.node,
  ...terminal.node,
  ...activity.node,
  ...node.system,
  ...firewall.node,
];

export const GUEST_PAGES: Page<{ guest: GuestResource }>[] = [
  ...guest.guest,
  ...screen.guest,
  ...terminal.guest,
  ...hardware.guest,
  ...storage.guest,
  ...replication.guest,
  ...firewall.guest,
  ...activity.guest,
];

export const STORAGE_PAGES: Page<{ storage: StorageResource }>[] = storage.storage;

export const POOL_PAGES: Page<{ pool: PoolResource }>[] = resources.pool;

import type { GuestResource, StorageResource } from '../../api/resources';
import type { Page } from '../../frame/page';

export const datacenter: Page[] = [
  { id: 'storage', title: 'Storage', group: 'Configuration', load: () => import('./Definitions') },
];

export const guest: Page<{ guest: GuestResource }>[] = [{ id: 'backup', title: 'Backup', load: () => import('./Backups') }];

export const storage: Page<{ storage: StorageResource }>[] = [
  { id: 'summary', title: 'Summary', load: () => import('./StorageSummary') },
  { id: 'content', title: 'Content', load: () => import('./StorageContent') },
];

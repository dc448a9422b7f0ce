import type { StorageResource } from '../../api/resources';
import type { Page } from '../../frame/page';

export const storage: Page<{ storage: StorageResource }>[] = [
  { id: 'summary', title: 'Summary', load: () => import('./StorageSummary') },
  { id: 'content', title: 'Content', load: () => import('./StorageContent') },
];

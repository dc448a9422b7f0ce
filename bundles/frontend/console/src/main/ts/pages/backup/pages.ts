import { auditsCluster, type Page } from '../../frame/page';

export const datacenter: Page[] = [
  { id: 'backup', title: 'Backup', group: 'Availability', needs: auditsCluster, load: () => import('./BackupJobs') },
];

import { auditsCluster, type Page } from '../../frame/page';

export const datacenter: Page[] = [
  { id: 'options', title: 'Options', group: 'Configuration', needs: auditsCluster, load: () => import('./DatacenterOptions') },
];

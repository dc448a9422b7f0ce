import { auditsCluster, type Page } from '../../frame/page';

export const datacenter: Page[] = [
  { id: 'fencing', title: 'Fencing', group: 'Availability', needs: auditsCluster, load: () => import('./FencingPage') },
];

import { ROOT_EQUIVALENT } from '../../api/rights';
import { auditsCluster, type Page } from '../../frame/page';

const group = 'Configuration';

export const datacenter: Page[] = [
  { id: 'files', title: 'Files', group, needs: auditsCluster, load: () => import('./Explorer') },
  { id: 'conflicts', title: 'Merge conflicts', group, needs: () => ROOT_EQUIVALENT, load: () => import('./Conflicts') },
  { id: 'corosync', title: 'corosync.conf', group, needs: auditsCluster, load: () => import('./Corosync') },
];

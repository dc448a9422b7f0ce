import { auditsCluster, type Page } from '../../frame/page';

const group = 'Availability';

export const datacenter: Page[] = [
  { id: 'ha', title: 'HA', group, needs: auditsCluster, load: () => import('./HaPage') },
  { id: 'ha-rules', title: 'HA rules', group, needs: auditsCluster, load: () => import('./RulesPage') },
];

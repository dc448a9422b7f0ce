import type { Page } from '../../frame/page';

export const datacenter: Page[] = [
  {
    id: 'notifications',
    title: 'Notifications',
    group: 'Configuration',
    needs: () => ['Mapping.Audit', '/mapping/notifications'],
    load: () => import('./Notifications'),
  },
];

import type { Page } from '../../frame/page';

export const datacenter: Page[] = [
  { id: 'timeline', title: 'Timeline', group: 'History', needs: () => ['Sys.Syslog', '/'], load: () => import('./Timeline') },
];

import type { GuestResource } from '../../api/resources';
import type { Page } from '../../frame/page';

export const guest: Page<{ guest: GuestResource }>[] = [
  { id: 'summary', title: 'Summary', load: () => import('./GuestSummary') },
];

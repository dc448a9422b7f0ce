import type { GuestResource, NodeResource } from '../../api/resources';
import type { Page } from '../../frame/page';

export const datacenter: Page[] = [
  {
    id: 'tasks',
    title: 'Tasks',
    group: 'History',
    load: async () => ({ default: (await import('./ActivityPages')).ClusterTasks }),
  },
  {
    id: 'log',
    title: 'Cluster log',
    group: 'History',
    load: async () => ({ default: (await import('./ActivityPages')).LogPage }),
  },
];

export const node: Page<{ node: NodeResource }>[] = [
  { id: 'tasks', title: 'Tasks', load: async () => ({ default: (await import('./ActivityPages')).NodeTasks }) },
];

export const guest: Page<{ guest: GuestResource }>[] = [
  { id: 'tasks', title: 'Tasks', load: async () => ({ default: (await import('./ActivityPages')).GuestTasks }) },
];

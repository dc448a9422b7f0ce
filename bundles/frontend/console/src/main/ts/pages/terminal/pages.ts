import type { GuestResource, NodeResource } from '../../api/resources';
import type { Page } from '../../frame/page';

export const node: Page<{ node: NodeResource }>[] = [
  { id: 'shell', title: 'Shell', needs: ({ node }) => ['Sys.Console', `/nodes/${node.node}`], load: () => import('./Shell') },
];

export const guest: Page<{ guest: GuestResource }>[] = [
  {
    id: 'console',
    title: 'Console',
    needs: ({ guest }) => ['VM.Console', `/vms/${guest.vmid}`],
    load: () => import('./GuestConsole'),
  },
];

import type { GuestResource, NodeResource } from '../../api/resources';
import { auditsCluster, type Page } from '../../frame/page';

const firewall = { id: 'firewall', title: 'Firewall' };

export const datacenter: Page[] = [
  { ...firewall, group: 'Configuration', needs: auditsCluster, load: () => import('./ClusterFirewall') },
];

export const node: Page<{ node: NodeResource }>[] = [
  {
    ...firewall,
    group: 'System',
    needs: ({ node }) => ['Sys.Audit', `/nodes/${node.node}`],
    load: () => import('./NodeFirewall'),
  },
];

export const guest: Page<{ guest: GuestResource }>[] = [
  { ...firewall, needs: ({ guest }) => ['VM.Audit', `/vms/${guest.vmid}`], load: () => import('./GuestFirewall') },
];

import type { NodeResource } from '../../api/resources';
import type { Need } from '../../api/rights';
import type { Page } from '../../frame/page';

type NodePage = Page<{ node: NodeResource }>;

const needs = ({ node }: { node: NodeResource }): Need => ['Sys.Audit', `/nodes/${node.node}`];

export const summary: NodePage[] = [{ id: 'summary', title: 'Summary', needs, load: () => import('./NodeSummary') }];

export const system: NodePage[] = [
  { id: 'network', title: 'Network', group: 'System', needs, load: () => import('./Network') },
  { id: 'dns', title: 'DNS', group: 'System', needs, load: () => import('./Dns') },
  { id: 'time', title: 'Time', group: 'System', needs, load: () => import('./Time') },
  { id: 'disks', title: 'Disks', group: 'System', needs, load: () => import('./Disks') },
];

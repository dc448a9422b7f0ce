import { auditsCluster, type Page } from '../../frame/page';

const common = { group: 'Cluster', needs: auditsCluster };

export const datacenter: Page[] = [
  { ...common, id: 'cluster', title: 'Members', load: () => import('./Members') },
  { ...common, id: 'links', title: 'Links', load: () => import('./LinksPage') },
  { ...common, id: 'quorum', title: 'Quorum', load: () => import('./QuorumPage') },
];

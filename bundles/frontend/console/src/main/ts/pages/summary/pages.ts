import { auditsCluster, type Page } from '../../frame/page';

/** Users without the privilege start at the next page, which lists the resources that they may see. */
export const datacenter: Page[] = [{ id: 'summary', title: 'Summary', needs: auditsCluster, load: () => import('./Summary') }];

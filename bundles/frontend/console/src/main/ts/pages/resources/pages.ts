import type { NodeResource, PoolResource } from '../../api/resources';
import type { Page } from '../../frame/page';

const load = (): Promise<typeof import('./Resources')> => import('./Resources');

export const datacenter: Page[] = [{ id: 'resources', title: 'Resources', load }];

export const node: Page<{ node: NodeResource }>[] = [{ id: 'resources', title: 'Resources', load }];

export const pool: Page<{ pool: PoolResource }>[] = [{ id: 'resources', title: 'Guests', load }];

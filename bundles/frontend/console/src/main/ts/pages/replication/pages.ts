import type { GuestResource } from '../../api/resources';
import type { Page } from '../../frame/page';
import { isVm } from '../guest/guest';

const page = { id: 'replication', title: 'Replication', load: () => import('./Replication') };

export const datacenter: Page[] = [{ ...page, group: 'Availability' }];

export const guest: Page<{ guest: GuestResource }>[] = [{ ...page, applies: isVm }];

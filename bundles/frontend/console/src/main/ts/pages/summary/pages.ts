import type { Page } from '../../frame/page';

export const datacenter: Page[] = [];

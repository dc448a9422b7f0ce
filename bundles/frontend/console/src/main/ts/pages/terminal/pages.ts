import type { GuestResource, NodeResource } from '../../api/resources';
import type { Page } from '../../frame/page';

export const node: Page<{ node: NodeResource }>[] = [];

export const guest: Page<{ guest: GuestResource }>[] = [];

import type { GuestResource } from '../../api/resources';
import type { Page } from '../../frame/page';
import { isVm } from '../guest/guest';

export const guest: Page<{ guest: GuestResource }>[] = [
  { id: 'hardware', title: 'Hardware', load: () => import('./Hardware') },
  { id: 'cloud-init', title: 'Cloud-init', applies: isVm, load: () => import('./CloudInit') },
  { id: 'options', title: 'Options', load: () => import('./GuestOptions') },
  { id: 'config', title: 'All keys', load: () => import('./AllKeys') },
];

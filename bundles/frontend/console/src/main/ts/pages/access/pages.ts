import type { Page } from '../../frame/page';

const group = 'Access';

/** The lists of users, groups, tokens and pools contain what the user may see, so they need no privilege. */
export const datacenter: Page[] = [
  { id: 'users', title: 'Users', group, load: () => import('./Users') },
  { id: 'groups', title: 'Groups', group, load: () => import('./Groups') },
  { id: 'tokens', title: 'API tokens', group, load: () => import('./Tokens') },
  { id: 'roles', title: 'Roles', group, load: () => import('./Roles') },
  { id: 'permissions', title: 'Permissions', group, needs: () => ['Sys.Audit', '/access'], load: () => import('./Permissions') },
  { id: 'pools', title: 'Pools', group, load: () => import('./Pools') },
  { id: 'account', title: 'My account', group, load: () => import('./Account') },
];

/** The privileges of the access routes; see "Privileges" in docs/reference/rest.md. The API makes the final decision. */

import { denial, type Need } from '../../api/rights';
import { user } from '../../api/session';
import type { Field } from '../../ui/fields';
import { realmOf, words, type User } from './accounts';

const GROUPS = '/access/groups';

/** By ACL path prefix, the privilege that can replace Permissions.Modify. */
const SUBSTITUTES = { '/vms/': 'VM.Allocate', '/storage/': 'Datastore.Allocate', '/pool/': 'Pool.Allocate' };

/** Returns an alternative that the user has, or else the first. */
export function anyOf(first: Need, ...others: Need[]): Need {
  return [first, ...others].find((need) => !denial(need)) ?? first;
}

export function toManageGroups(groups: string[]): Need {
  return anyOf(['User.Modify', GROUPS], ...groups.map((group): Need => ['User.Modify', `${GROUPS}/${group}`]));
}

export function toManage({ userid, groups }: User): Need {
  return userid === 'root@pam' ? 'root' : toManageGroups(words(groups));
}

/** Users manage their own tokens and second factors. */
export function toManageCredentials(account: User): Need | undefined {
  return account.userid === user.value ? undefined : toManage(account);
}

/** The need to remove a user, or to set another user's password. */
export function toAllocate(account: User): Need {
  const manage = toManage(account);
  return denial(manage) ? manage : ['Realm.AllocateUser', `/access/realm/${realmOf(account.userid)}`];
}

export function toChangeAcl(path: string): Need {
  const substitutes = Object.entries(SUBSTITUTES).filter(([prefix]) => path.startsWith(prefix));
  return anyOf(['Permissions.Modify', path], ...substitutes.map(([, privilege]): Need => [privilege, path]));
}

/** Returns the field with which users other than root@pam confirm a change of credentials. */
export function ownPassword(name: string): Field[] {
  const field: Field = { name, label: 'Your password', type: 'password', required: true, autocomplete: 'current-password' };
  return user.value === 'root@pam' ? [] : [field];
}

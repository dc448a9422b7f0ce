/** Predicts whether the API will admit the user, so that pages can explain a missing privilege in advance. */

import { signal } from '@preact/signals';
import { useEffect } from 'preact/hooks';
import { useQuery } from './query';
import type { Reply } from './routes';
import { user } from './session';

/** By ACL path, each privilege with 1 if it propagates. */
export type Privileges = Reply<'GET access/permissions'>;

/** A privilege with its ACL path, or `root` for what only root@pam may do. */
export type Need = readonly [privilege: string, path: string] | 'root';

/** The privilege with which a user can obtain all others. */
export const ROOT_EQUIVALENT: Need = ['Permissions.Modify', '/'];

const privileges = signal<Privileges | undefined>(undefined);

/** Evaluates the nearest listed path at or above `path`. */
export function grants(all: Privileges, privilege: string, path: string): boolean {
  for (let place = path; ; place = place.slice(0, place.lastIndexOf('/')) || '/') {
    const listed = all[place];
    if (listed) {
      return place === path ? privilege in listed : listed[privilege] === 1;
    }
    if (place === '/') {
      return false;
    }
  }
}

/** Returns why the user lacks `need`; empty if the user has it. */
export function denial(need: Need | undefined): string {
  if (need === undefined || user.value === 'root@pam') {
    return '';
  }
  if (need === 'root') {
    return 'Only root@pam may do this.';
  }
  return grants(privileges.value ?? {}, ...need) ? '' : `This needs the privilege ${need[0]} on ${need[1]}.`;
}

/** Keeps the privileges current. Returns whether they are known, or cannot be read. */
export function usePrivileges(): boolean {
  const { data, error } = useQuery<Privileges>('access/permissions', { seconds: 60 });
  useEffect(() => {
    if (JSON.stringify(data) !== JSON.stringify(privileges.peek())) {
      privileges.value = data;
    }
  }, [data]);
  return privileges.value !== undefined || error !== undefined;
}

/** Interprets a node's history of the cluster file system. */

import { route, withQuery } from '../../api/http';
import type { ElementOf, ItemOf } from '../../api/routes';

export type Changed = ElementOf<Change['entries']>;
export type Change = ItemOf<'GET nodes/{node}/file-history'>;

export const LIMIT = 100;

export function historyRoute(node: string, path: string): string {
  return withQuery(route`nodes/${node}/file-history`, { path, limit: LIMIT });
}

const LOCKS = /^priv\/lock(\/|$)/;

/** Omits the locks that accompany most changes, unless they are the subject. */
export function withoutLocks(changes: Change[], path: string): Change[] {
  return LOCKS.test(path)
    ? changes
    : changes
        .map((change) => ({ ...change, entries: change.entries.filter((entry) => !LOCKS.test(entry.path)) }))
        .filter(({ entries }) => entries.length > 0);
}

/**
 * Returns the versions that have a file's content before and after one of its changes.
 * A side is null if the file did not exist, and undefined if the list does not reach that far.
 */
export function sidesOf(changes: Change[], path: string, version: string): { before?: string | null; after: string | null } {
  const index = changes.findIndex((change) => change.version === version);
  const kind = changes[index]?.entries.find((entry) => entry.path === path)?.kind;
  return {
    before: kind === 'added' ? null : kind && changes[index + 1]?.version,
    after: kind === 'removed' ? null : version,
  };
}

/** The API's view of the cluster file system, and the addresses of its entries. */

import { fromBase64 } from '../../api/base64';
import { withQuery } from '../../api/http';
import type { ElementOf, Reply } from '../../api/routes';
import { DATACENTER, link } from '../../frame/links';
import type { Field } from '../../ui/fields';

export const FILES = 'cluster/files';
export const MAX_FILE_BYTES = 1 << 20;

export type Item = ElementOf<Listing['children']>;
export type Listing = Reply<'GET cluster/files/entry'>;
export type Content = Reply<'GET cluster/files/content'>;
export type Verdict = Reply<'POST cluster/files/check'>;

export const FORCE: Field = {
  name: 'force',
  label: 'Ignore errors',
  type: 'checkbox',
  help: 'Proceed even if the validation finds errors.',
};

export function clean(path: string): string {
  return path.split('/').filter(Boolean).join('/');
}

export function join(directory: string, name: string): string {
  return clean(`${directory}/${name}`);
}

export function parentOf(path: string): string {
  return path.split('/').slice(0, -1).join('/');
}

/** Returns the address of an entry in the explorer. */
export function fileLink(path: string, version?: string): string {
  return link(DATACENTER, 'files', { path: path || undefined, version });
}

/** Returns the route that reads a file, now or in a version. */
export function contentRoute(path: string, version?: string): string {
  return withQuery(`${FILES}/content`, { path, version });
}

export function isPrivate(path: string): boolean {
  return /^(priv|nodes\/[^/]+\/priv)(\/|$)/.test(path);
}

/** Returns the page that changes a file with its own procedure. */
export function procedureOf(path: string): { href: string; title: string; reason: string } | undefined {
  if (path === 'corosync.conf') {
    return {
      href: link(DATACENTER, 'corosync'),
      title: 'Edit it on the corosync.conf page',
      reason: 'A change of this file is planned, tried and confirmed.',
    };
  }
  if (path === 'ha/fence.cfg') {
    return {
      href: link(DATACENTER, 'fencing'),
      title: 'Edit it on the fencing page',
      reason: 'A change of this file is staged, tested and committed.',
    };
  }
  return undefined;
}

/** Returns the exact bytes of a file. */
export function blobOf({ content, encoding }: Content): Blob {
  return new Blob([encoding === 'base64' ? fromBase64(content) : content]);
}

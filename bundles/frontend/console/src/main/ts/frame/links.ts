/** Addresses of pages: `#/datacenter/PAGE`, `#/node/NAME/PAGE`, `#/guest/ID/PAGE`, `#/storage/NODE/ID/PAGE` and `#/pool/ID/PAGE`. */

import { withQuery, type Params } from '../api/http';
import type { Resource } from '../api/resources';

export interface Address {
  /** The kind of the object, followed by its key. */
  subject: string[];
  /** Empty for the object's first page. */
  page: string;
  query: URLSearchParams;
}

const SUBJECT_LENGTHS: Record<string, number> = { node: 2, guest: 2, pool: 2, storage: 3 };

/** The views of release 0.1.0, such as `#/services`. */
const OLD_VIEWS: Record<string, string> = { services: 'ha', nodes: 'links' };

export const DATACENTER = ['datacenter'];

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text; // matches no object, which the page reports
  }
}

export function parseAddress(hash: string): Address {
  const [path = '', ...query] = hash.replace(/^#\/?/, '').split('?');
  const parts = path.split('/').map(decode);
  const [kind = ''] = parts;
  const search = new URLSearchParams(query.join('?'));
  if (Object.hasOwn(SUBJECT_LENGTHS, kind)) {
    const length = SUBJECT_LENGTHS[kind]!;
    return { subject: parts.slice(0, length), page: parts[length] ?? '', query: search };
  }
  const page = kind === 'datacenter' ? (parts[1] ?? '') : Object.hasOwn(OLD_VIEWS, kind) ? OLD_VIEWS[kind]! : kind;
  return { subject: DATACENTER, page, query: search };
}

/** Returns the `href` of a page. */
export function link(subject: string[], page = '', query?: Params): string {
  return withQuery(`#/${[...subject, ...(page ? [page] : [])].map(encodeURIComponent).join('/')}`, query);
}

/** A guest's address does not name its node, so it stays valid after a migration. */
export function subjectOf(resource: Resource): string[] {
  switch (resource.type) {
    case 'node':
      return ['node', resource.node];
    case 'storage':
      return ['storage', resource.node, resource.storage];
    case 'pool':
      return ['pool', resource.pool];
    default:
      return ['guest', String(resource.vmid)];
  }
}

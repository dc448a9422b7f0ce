/** The address in the browser's location bar. */

import { signal } from '@preact/signals';
import type { Params } from '../api/http';
import { link, parseAddress } from './links';

export const address = signal(parseAddress(location.hash));

addEventListener('hashchange', () => (address.value = parseAddress(location.hash)));

/** Returns a parameter of the address; empty if it is missing. Pages keep their selection there, so that it can be linked. */
export function parameter(name: string): string {
  return address.value.query.get(name) ?? '';
}

/** Returns the `href` of the current page with other parameters. */
export function here(query?: Params): string {
  return link(address.value.subject, address.value.page, query);
}

export function navigate(href: string): void {
  location.hash = href;
}

import type { ComponentType } from 'preact';
import type { Need } from '../api/rights';

/** A page of an object in the resource tree. `P` has that object, as the properties of the page's component. */
export interface Page<P = object> {
  /** The last part of the page's address. */
  id: string;
  title: string;
  /** The heading in the menu. Pages of one group must be adjacent. */
  group?: string;
  /** The privilege without which the page is not offered. */
  needs?: (props: P) => Need;
  /** Whether the object has the page. Default: true. */
  applies?: (props: P) => boolean;
  /** Loads the page's code on first use. */
  load: () => Promise<{ default: ComponentType<P> }>;
}

/** For {@link Page.needs}: the privilege to read the cluster's state. */
export const auditsCluster = (): Need => ['Sys.Audit', '/'];

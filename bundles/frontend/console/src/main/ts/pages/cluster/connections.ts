/** Merges the two views that a pair of nodes has of each link. */

import type { ElementOf, Reply } from '../../api/routes';

/** The measurements are absent if the transport takes none. Times are in microseconds. */
export type Cell = ElementOf<MatrixRow['links']>;
export type MatrixRow = ElementOf<Matrix['nodes']>;

/** The reply of `/cluster/links`. */
export type Matrix = Reply<'GET cluster/links'>;

/** Worst first. */
export const STATES = ['down', 'one-way', 'lossy', 'slow', 'unknown', 'up'] as const;

export type State = (typeof STATES)[number];

/** One link between two nodes. Each measurement is the worse of the two directions. */
export interface Connection {
  a: string;
  b: string;
  link: number;
  state: State;
  /** Whether one of the nodes is outside this partition. */
  offline: boolean;
  measured: boolean;
  /** Whether the link carries messages, or only pings. */
  used?: boolean;
  roundtrip?: number;
  jitter?: number;
  loss?: number;
  mtu?: number;
}

/** The share of lost pings from which a link counts as lossy. */
const LOSSY = 0.01;

/** The round trip, in microseconds, above which a link is too slow for a cluster. */
const SLOW = 5000;

export const STATE_NAMES: Record<State, string> = {
  down: 'Down',
  'one-way': 'Down in one direction',
  lossy: 'Losing packets',
  slow: 'Slow',
  unknown: 'Not reported',
  up: 'Up',
};

export function isBroken({ state }: Connection): boolean {
  return state === 'down' || state === 'one-way';
}

export function linkNumbers(items: { link: number }[]): number[] {
  return [...new Set(items.map(({ link }) => link))].sort((a, b) => a - b);
}

/** Formats microseconds as milliseconds. */
export function latency(micros: number | undefined): string {
  return micros === undefined ? '' : `${Number((micros / 1000).toPrecision(micros < 1000 ? 2 : 3))} ms`;
}

function worst(cells: Cell[], name: 'roundtrip' | 'jitter' | 'loss' | 'mtu'): number | undefined {
  // An MTU or a round-trip time of 0 has not been measured yet.
  const values = cells.flatMap((cell) => cell[name] ?? []).filter((value) => value > 0 || name === 'loss' || name === 'jitter');
  return values.length === 0 ? undefined : (name === 'mtu' ? Math.min : Math.max)(...values);
}

function stateOf(views: Cell[], offline: boolean): State {
  if (views.length === 0) {
    return 'unknown';
  }
  // A transport without pings calls every configured peer connected.
  const working = views.filter(({ connected, loss }) => connected && !(offline && loss === undefined));
  if (working.length < views.length) {
    return working.length === 0 ? 'down' : 'one-way';
  }
  if ((worst(views, 'loss') ?? 0) >= LOSSY) {
    return 'lossy';
  }
  return (worst(views, 'roundtrip') ?? 0) > SLOW ? 'slow' : 'up';
}

/** Returns a connection for each link and each pair of nodes, ordered by link. */
export function connectionsOf({ nodes }: Matrix): Connection[] {
  const cells = new Map<string, MatrixRow['links'][number]>(
    nodes.flatMap((row) => row.links.map((cell) => [`${row.node} ${cell.node} ${cell.link}`, cell] as const)),
  );
  const connection = (link: number, a: MatrixRow, b: MatrixRow): Connection => {
    const views = [`${a.node} ${b.node} ${link}`, `${b.node} ${a.node} ${link}`].flatMap((key) => cells.get(key) ?? []);
    const offline = a.telling === 'absent' || b.telling === 'absent';
    const state = stateOf(views, offline);
    const measured = views.some(({ loss }) => loss !== undefined);
    const current = state === 'down' || state === 'one-way' ? [] : views;
    return {
      a: a.node,
      b: b.node,
      link,
      state,
      offline,
      measured,
      used: measured && current.length > 0 ? current.some(({ used }) => used) : undefined,
      roundtrip: worst(current, 'roundtrip'),
      jitter: worst(current, 'jitter'),
      mtu: worst(current, 'mtu'),
      loss: worst(views, 'loss'),
    };
  };
  return linkNumbers([...cells.values()]).flatMap((link) =>
    nodes.flatMap((a, index) => nodes.slice(index + 1).map((b) => connection(link, a, b))),
  );
}

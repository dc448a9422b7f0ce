/** Reads that the summary shares with the cluster's pages. A standalone node has neither route. */

import { useMemo } from 'preact/hooks';
import { useQuery, type Query } from '../../api/query';
import { connectionsOf, type Connection, type Matrix } from './connections';
import type { Explanation } from './explanation';

export const EXPLAIN = 'cluster/quorum/explain';

export function useExplanation(enabled = true): Query<Explanation> {
  return useQuery<Explanation>(enabled ? EXPLAIN : null, { seconds: 5 });
}

/** No event reports the state of a link, so the matrix is polled. */
export function useConnections(enabled = true): Query<Matrix & { connections: Connection[] }> {
  const { data, error } = useQuery<Matrix>(enabled ? 'cluster/links' : null, { seconds: 4, events: false });
  return { data: useMemo(() => data && { ...data, connections: connectionsOf(data) }, [data]), error };
}

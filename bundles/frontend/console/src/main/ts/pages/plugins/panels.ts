import { useQuery, type Query } from '../../api/query';
import type { ItemOf } from '../../api/routes';

export type Panel = ItemOf<'GET cluster/panels'>;

/** Reads the panels that the serving node offers to the user. */
export function usePanelList(): Query<Panel[]> {
  return useQuery<Panel[]>('cluster/panels');
}

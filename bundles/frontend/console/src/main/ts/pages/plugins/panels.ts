import { useQuery, type Query } from '../../api/query';

export interface Panel {
  plugin: string;
  version: string;
  title: string;
  /** The URL of the ES module, which changes with the panel's files. */
  module: string;
}

/** Reads the panels that the serving node offers to the user. */
export function usePanelList(): Query<Panel[]> {
  return useQuery<Panel[]>('cluster/panels');
}

import type { VNode } from 'preact';
import { NO_RESPONSE } from '../api/http';
import { useQuery } from '../api/query';
import { useClusterStatus, useResources } from '../api/resources';
import { Notice } from '../ui/Status';
import { sentence } from '../ui/format';
import { DATACENTER, link } from './links';

/** Explains, above every page, why the cluster cannot be changed or the data is stale. */
export function Banner(): VNode {
  const resources = useResources();
  const status = useClusterStatus();
  const inquorate = status.data?.some(({ type, quorate }) => type === 'cluster' && !quorate);
  const reason = useQuery<{ quorate: boolean; reason: string }>(inquorate ? 'cluster/quorum/explain' : null).data;
  const silent = resources.error?.status === NO_RESPONSE;
  return (
    <aside class="banner" aria-label="Cluster alerts">
      {silent && (
        <Notice tone="bad">The node is not responding, so this page may be out of date. The console keeps trying.</Notice>
      )}
      {!silent && inquorate && (
        <Notice tone="bad">
          <strong>No quorum.</strong> {reason?.quorate === false && sentence(reason.reason)} The cluster is read-only from this
          node, and the state of other nodes may be out of date. <a href={link(DATACENTER, 'quorum')}>Show the remedies</a>
        </Notice>
      )}
    </aside>
  );
}

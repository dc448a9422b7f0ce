import type { VNode } from 'preact';
import { NO_RESPONSE } from '../api/http';
import { useQuery } from '../api/query';
import { denial } from '../api/rights';
import type { Reply } from '../api/routes';
import { Notice } from '../ui/Status';
import { sentence } from '../ui/format';
import { DATACENTER, link } from './links';

/** Explains, above every page, why the cluster cannot be changed or the data is stale. */
export function Banner(): VNode {
  const { data: tally, error } = useQuery<Reply<'GET cluster/quorate'>>('cluster/quorate', {
    seconds: 5,
  });
  const inquorate = tally?.quorate === 0;
  const mayAudit = !denial(['Sys.Audit', '/']);
  const explained = useQuery<{ quorate: boolean; reason: string }>(inquorate && mayAudit ? 'cluster/quorum/explain' : null).data;
  const silent = error?.status === NO_RESPONSE;
  return (
    <aside class="banner" aria-label="Cluster alerts">
      {silent && (
        <Notice tone="bad">The node is not responding, so this page may be out of date. The console keeps trying.</Notice>
      )}
      {!silent && inquorate && (
        <Notice tone="bad">
          <strong>No quorum.</strong>{' '}
          {explained?.quorate === false
            ? sentence(explained.reason)
            : `Votes present: ${tally.present}; needed: ${tally.required}.`}{' '}
          The cluster is read-only from this node, and the state of other nodes may be out of date.{' '}
          {mayAudit && <a href={link(DATACENTER, 'quorum')}>Show the remedies</a>}
        </Notice>
      )}
    </aside>
  );
}

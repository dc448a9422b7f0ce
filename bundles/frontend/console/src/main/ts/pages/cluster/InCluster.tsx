import type { ComponentChildren, VNode } from 'preact';
import { useClusterStatus } from '../../api/resources';
import { DATACENTER, link } from '../../frame/links';
import { Loaded } from '../../ui/Layout';
import { Notice } from '../../ui/Status';

/** Shows its children on a cluster member. On a standalone node, it explains that `subject` does not exist. */
export function InCluster({ subject, children }: { subject: string; children: ComponentChildren }): VNode {
  return (
    <Loaded query={useClusterStatus()}>
      {(status) =>
        status.some(({ type }) => type === 'cluster') ? (
          children
        ) : (
          <Notice tone="info">
            This node is standalone, so it has no {subject}. <a href={link(DATACENTER, 'cluster')}>Create or join a cluster</a>
          </Notice>
        )
      }
    </Loaded>
  );
}

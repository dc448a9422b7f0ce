import type { VNode } from 'preact';
import { pvesh } from '../../api/commands';
import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import type { NodeResource } from '../../api/resources';
import type { Reply } from '../../api/routes';
import { Command } from '../../ui/Copy';
import { Facts, Loaded, Section } from '../../ui/Layout';

/** `localtime` is the node's wall clock, counted as if it were UTC. */
type Clock = Reply<'GET nodes/{node}/time'>;

const wallClock = (seconds: number) => new Date(seconds * 1000).toISOString().slice(0, 19).replace('T', ' ');

export default function Time({ node }: { node: NodeResource }): VNode {
  const path = route`nodes/${node.node}/time`;
  return (
    <Section title="Time">
      <Loaded query={useQuery<Clock>(path, { seconds: 2, events: false })}>
        {({ time, localtime, timezone }) => (
          <Facts items={{ 'Time zone': timezone, 'Local time': wallClock(localtime), UTC: wallClock(time) }} />
        )}
      </Loaded>
      <p class="quiet">
        To change the time zone, run <code>timedatectl set-timezone ZONE</code> on the node. The datacenter's summary reports
        clocks that differ.
      </p>
      <Command text={pvesh({ method: 'GET', path })} />
    </Section>
  );
}

import type { VNode } from 'preact';
import { belowProxmox } from '../../api/host';
import { pvesh } from '../../api/commands';
import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import type { NodeResource } from '../../api/resources';
import type { Reply } from '../../api/routes';
import { Command } from '../../ui/Copy';
import { History, type HistoryChart } from '../../ui/History';
import { Columns, Facts, Loaded, Section } from '../../ui/Layout';
import { Notice, shareOf, Usage } from '../../ui/Status';
import { bytes, count, decimal, duration, percent, rate } from '../../ui/format';

type Capacity = NodeStatus['memory'];
type NodeStatus = Reply<'GET nodes/{node}/status'>;

const CHARTS: HistoryChart[] = [
  { title: 'CPU', format: percent, columns: { cpu: 'Usage', iowait: 'I/O wait' } },
  { title: 'Load', format: decimal, columns: { loadavg: 'Load average' } },
  { title: 'Memory', format: bytes, columns: { memused: 'Used', memtotal: 'Total' } },
  { title: 'Network', format: rate, columns: { netin: 'Received', netout: 'Sent' } },
];

const filling = ({ used, total }: Capacity) => total > 0 && <Usage share={shareOf(used, total)} total={total} />;

export default function NodeSummary({ node }: { node: NodeResource }): VNode {
  const path = route`nodes/${node.node}`;
  const online = node.status === 'online';
  const query = useQuery<NodeStatus>(online ? `${path}/status` : null, { seconds: 5 });
  if (!online) {
    return <Notice tone="warn">{node.node} is not a member of this node's partition, so its status is not available.</Notice>;
  }
  return (
    <>
      <Section title="Status">
        <Loaded query={query}>
          {({ uptime, loadavg, kversion, pveversion, cpuinfo, memory, swap, rootfs }) => (
            <Columns>
              <Facts
                items={{
                  CPU: node.cpu !== undefined && <Usage share={node.cpu} />,
                  Memory: filling(memory),
                  Swap: filling(swap),
                  'Root file system': filling(rootfs),
                  'Load average': loadavg.join(', '),
                }}
              />
              <Facts
                items={{
                  Uptime: duration(uptime),
                  Processors: `${cpuinfo.cpus} × ${cpuinfo.model} (${count(cpuinfo.sockets, 'socket')})`,
                  Kernel: kversion,
                  Version: pveversion,
                  'HA state': node.hastate,
                }}
              />
            </Columns>
          )}
        </Loaded>
        <Command text={pvesh({ method: 'GET', path: `${path}/status` })} />
      </Section>
      {!belowProxmox && <History path={path} charts={CHARTS} />}
    </>
  );
}

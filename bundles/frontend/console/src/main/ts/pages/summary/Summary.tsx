import type { VNode } from 'preact';
import { belowProxmox } from '../../api/host';
import { useQuery } from '../../api/query';
import type { StatusEntry } from '../../api/resources';
import type { Reply } from '../../api/routes';
import { Command } from '../../ui/Copy';
import { History, type HistoryChart } from '../../ui/History';
import { Icon } from '../../ui/Icon';
import { Loaded, Loading, Section } from '../../ui/Layout';
import { bytes, decimal } from '../../ui/format';
import { latency, linkNumbers } from '../cluster/connections';
import { useConnections, useExplanation } from '../cluster/queries';
import { Findings } from './Findings';
import { Tiles } from './Tiles';
import './summary.css';
import { verdictOf, type Verdict } from './verdict';

const seconds = (value: number) => latency(value * 1e6);

const NODE_CHARTS: HistoryChart[] = [
  { title: 'Load average', format: decimal, columns: { loadavg: 'Mean of the nodes', loadmax: 'Busiest node' } },
  { title: 'Memory of all nodes', format: bytes, columns: { memused: 'Used', memtotal: 'Total' } },
];

function ringCharts(node: string, links: number[]): HistoryChart[] {
  const columns = Object.fromEntries(links.map((link) => [`link${link}`, `Link ${link}`]));
  return [
    { title: 'Token rotation', format: seconds, columns: { rotation: 'Mean duration' } },
    ...(links.length > 0 ? [{ title: `Link latency from ${node} to its slowest peer`, format: seconds, columns }] : []),
  ];
}

function Headline({ tone, title, details }: Verdict): VNode {
  return (
    <div class={`notice summary-verdict ${tone}`} role="status" aria-label="Verdict">
      <Icon name={tone} />
      <div>
        <h2>{title}</h2>
        <p>{details.join(' ')}</p>
      </div>
    </div>
  );
}

export default function Summary(): VNode {
  const status = useQuery<StatusEntry[]>('cluster/status', { seconds: 5 });
  const health = useQuery<Reply<'GET cluster/health'>>('cluster/health', { seconds: 3 });
  const clustered = status.data?.some(({ type }) => type === 'cluster') ?? false;
  const quorum = useExplanation(clustered);
  const links = useConnections(clustered);

  const sources = Object.entries({
    'the status of the nodes': status,
    'the health checks': health,
    ...(clustered && { 'the quorum': quorum, 'the links': links }),
  });
  const pending = sources.some(([, { data, error }]) => data === undefined && !error);
  const connections = links.data?.connections ?? [];
  const verdict = verdictOf({
    status: status.data ?? [],
    findings: health.data?.findings ?? [],
    connections,
    quorum: quorum.data,
    unknown: sources.filter(([, { error }]) => error && !error.featureAbsent).map(([name]) => name),
    absent: sources.filter(([, { error }]) => error?.featureAbsent).map(([name]) => name),
  });
  const local = status.data?.find((entry) => entry.local)?.name ?? 'this node';
  const measured = linkNumbers(connections.filter(({ measured }) => measured));

  return (
    <>
      {pending ? <Loading /> : <Headline {...verdict} />}
      <Tiles connections={connections} quorum={quorum.data} />
      <Section title="Findings">
        <Loaded query={health}>{({ findings }) => <Findings findings={findings} />}</Loaded>
        <Command text="quorate doctor" />
      </Section>
      {!belowProxmox && (
        <History path="cluster" charts={clustered ? [...NODE_CHARTS, ...ringCharts(local, measured)] : NODE_CHARTS} />
      )}
    </>
  );
}

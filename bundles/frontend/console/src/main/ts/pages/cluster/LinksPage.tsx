import type { VNode } from 'preact';
import { shellCommand } from '../../api/commands';
import { here, navigate, parameter } from '../../frame/router';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Notice, Status, type Tone } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { list, percent } from '../../ui/format';
import { InCluster } from './InCluster';
import { Legend, Topology } from './Topology';
import './cluster.css';
import { latency, linkNumbers, STATE_NAMES, STATES, type Connection, type Matrix, type State } from './connections';
import { useConnections } from './queries';

const TONES: Record<State, Tone> = {
  down: 'bad',
  'one-way': 'bad',
  lossy: 'warn',
  slow: 'warn',
  unknown: 'quiet',
  up: 'good',
};

const COLUMNS: Column<Connection>[] = [
  { title: 'Nodes', value: ({ a, b }) => `${a} – ${b}` },
  { title: 'Link', value: ({ link }) => link },
  {
    title: 'State',
    value: ({ state }) => STATE_NAMES[state],
    cell: ({ state }) => <Status tone={TONES[state]}>{STATE_NAMES[state]}</Status>,
  },
  { title: 'Role', value: ({ used }) => (used === undefined ? undefined : used ? 'Active' : 'Standby') },
  { title: 'Round trip', value: ({ roundtrip }) => roundtrip, cell: ({ roundtrip }) => latency(roundtrip) },
  { title: 'Jitter', value: ({ jitter }) => jitter, cell: ({ jitter }) => latency(jitter) },
  { title: 'Loss', value: ({ loss }) => loss, cell: ({ loss }) => percent(loss) },
  { title: 'MTU', value: ({ mtu }) => mtu },
];

function Network({ nodes, findings, connections }: Matrix & { connections: Connection[] }): VNode {
  const selected = nodes.find(({ node }) => node === parameter('node'))?.node ?? '';
  const shown = connections.filter(({ a, b }) => !selected || a === selected || b === selected);
  const silent = nodes.filter(({ telling }) => telling === 'silent').map(({ node }) => node);
  if (connections.length === 0) {
    return (
      <Notice tone="info">{nodes.length < 2 ? 'The cluster has only one node.' : 'No node has reported its links yet.'}</Notice>
    );
  }
  const selection = (
    <select
      aria-label="Node"
      value={selected}
      onChange={(event) => navigate(here({ node: event.currentTarget.value || undefined }))}
    >
      <option value="">All nodes</option>
      {nodes.map(({ node }) => (
        <option key={node}>{node}</option>
      ))}
    </select>
  );
  return (
    <>
      <Section title="Topology" actions={selection}>
        <div class="topologies">
          {linkNumbers(connections).map((link) => (
            <Topology
              key={link}
              link={link}
              nodes={nodes}
              selected={selected}
              connections={shown.filter((one) => one.link === link)}
            />
          ))}
        </div>
        <Legend />
        {silent.length > 0 && (
          <Notice tone="info">No report has arrived from {list(silent)}. A node that runs corosync does not send any.</Notice>
        )}
        {!connections.some(({ measured }) => measured) && (
          <Notice tone="info">This transport does not measure latency and loss. The transport knet does.</Notice>
        )}
      </Section>
      <Section title={selected ? `Connections of ${selected}` : 'Connections'}>
        <p class="quiet">Problems come first. Each value is the worse of the two directions.</p>
        <Table
          label="Connections"
          rows={shown.toSorted((one, other) => STATES.indexOf(one.state) - STATES.indexOf(other.state))}
          columns={COLUMNS}
          id={({ a, b, link }) => `${a} ${b} ${link}`}
          filter={connections.length > 12}
        />
        <Command text={shellCommand('ring:matrix')} />
      </Section>
      {findings.length > 0 && (
        <Section title="Observations">
          <Table
            label="Observations"
            rows={findings}
            columns={[{ title: 'Observation', value: (text) => text, wrap: true }]}
            id={(text) => text}
          />
        </Section>
      )}
    </>
  );
}

function Links(): VNode {
  return <Loaded query={useConnections()}>{(data) => <Network {...data} />}</Loaded>;
}

export default function LinksPage(): VNode {
  return (
    <InCluster subject="cluster links">
      <Links />
    </InCluster>
  );
}

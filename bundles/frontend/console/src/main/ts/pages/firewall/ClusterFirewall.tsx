import type { VNode } from 'preact';
import { useNodes, type NodeResource } from '../../api/resources';
import { link } from '../../frame/links';
import { Section } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { Enforcement } from './Enforcement';
import { Firewall } from './Firewall';
import type { Scope } from './scope';

const SCOPE: Scope = {
  kind: 'cluster',
  name: 'the datacenter',
  route: 'cluster/firewall',
  file: 'firewall/cluster.fw',
  needs: ['Sys.Modify', '/'],
};

const COLUMNS: Column<NodeResource>[] = [
  { title: 'Node', cell: ({ node }) => <a href={link(['node', node], 'firewall')}>{node}</a> },
  { title: 'State', wrap: true, cell: ({ node }) => <Enforcement node={node} /> },
];

export default function ClusterFirewall(): VNode {
  return (
    <Firewall scope={SCOPE}>
      <Section title="State of the nodes">
        <Table label="Nodes" rows={useNodes()} columns={COLUMNS} id={({ node }) => node} />
      </Section>
    </Firewall>
  );
}

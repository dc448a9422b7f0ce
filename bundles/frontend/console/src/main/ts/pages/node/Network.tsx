import type { VNode } from 'preact';
import { pvesh } from '../../api/commands';
import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import type { NodeResource } from '../../api/resources';
import type { ItemOf } from '../../api/routes';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { yesNo } from '../../ui/format';

type Interface = ItemOf<'GET nodes/{node}/network'>;

const lines = (...values: (string | undefined)[]) => values.filter(Boolean).join('\n');

const COLUMNS: Column<Interface>[] = [
  { title: 'Name', value: (one) => one.iface },
  { title: 'Type', value: (one) => one.type },
  {
    title: 'State',
    value: (one) => (one.active ? 'up' : 'down'),
    cell: ({ active }) => <Status tone={active ? 'good' : 'quiet'}>{active ? 'up' : 'down'}</Status>,
  },
  { title: 'Autostart', value: (one) => yesNo(one.autostart) },
  { title: 'Ports', value: (one) => one.bridge_ports ?? one.slaves },
  { title: 'Addresses', wrap: true, value: (one) => lines(one.cidr, one.cidr6) },
  { title: 'Gateway', value: (one) => one.gateway ?? one.gateway6 },
  { title: 'Comment', wrap: true, value: (one) => one.comments?.trim() },
];

export default function Network({ node }: { node: NodeResource }): VNode {
  const path = route`nodes/${node.node}/network`;
  return (
    <Section title="Network interfaces">
      <Loaded query={useQuery<Interface[]>(path, { events: false })}>
        {(rows) => <Table label="Interfaces" rows={rows} columns={COLUMNS} id={(one) => one.iface} />}
      </Loaded>
      <p class="quiet">
        To change an interface, edit <code>/etc/network/interfaces</code> on the node.
      </p>
      <Command text={pvesh({ method: 'GET', path })} />
    </Section>
  );
}

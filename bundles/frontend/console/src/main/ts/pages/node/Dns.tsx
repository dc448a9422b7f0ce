import type { VNode } from 'preact';
import { pvesh } from '../../api/commands';
import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import type { NodeResource } from '../../api/resources';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Facts, Loaded, Section } from '../../ui/Layout';
import { filled, type Field, type Values } from '../../ui/fields';

const FIELDS: Field[] = [
  { name: 'search', label: 'Search domain', required: true },
  { name: 'dns1', label: 'Name server 1' },
  { name: 'dns2', label: 'Name server 2' },
  { name: 'dns3', label: 'Name server 3' },
];

export default function Dns({ node }: { node: NodeResource }): VNode {
  const path = route`nodes/${node.node}/dns`;
  const query = useQuery<Values>(path, { events: false });
  const edit = query.data && (
    <Action
      label="Edit"
      title={`Edit the DNS settings of ${node.node}`}
      confirm="Save"
      needs={['Sys.Modify', `/nodes/${node.node}`]}
      fields={FIELDS}
      initial={query.data}
      request={(values) => ({ method: 'PUT', path, params: filled(values) })}
    />
  );
  return (
    <Section title="DNS" actions={edit}>
      <Loaded query={query}>
        {(dns) => <Facts items={Object.fromEntries(FIELDS.map(({ name, label }) => [label, dns[name] ?? 'None']))} />}
      </Loaded>
      <Command text={pvesh({ method: 'GET', path })} />
    </Section>
  );
}

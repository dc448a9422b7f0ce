import type { VNode } from 'preact';
import { command } from '../../api/commands';
import { route, type Params } from '../../api/http';
import { useQuery } from '../../api/query';
import { useNodes } from '../../api/resources';
import type { ItemOf } from '../../api/routes';
import { Action } from '../../ui/Action';
import { featurePlaceholder, Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { changes, optionsFrom, valuesOf, type Field, type Values } from '../../ui/fields';
import { yesNo } from '../../ui/format';
import { MANAGES_HA, nameField, nodeFields, nodeValues, withoutDefaults, withPriorities } from './forms';
import type { HaResource } from './status';

/** A rule or a group. */
type Entry = Partial<ItemOf<'GET cluster/ha/rules'> & ItemOf<'GET cluster/ha/groups'>>;

/** What distinguishes the three tables of the page. */
interface Kind {
  type: string;
  /** The parameter that has the name. */
  key: 'rule' | 'group';
  title: string;
  noun: string;
  purpose: string;
  columns: Column<Entry>[];
  fields: (nodes: Field[]) => Field[];
}

const spaced = (list = '') => list.replaceAll(',', ', ');
const NODES: Column<Entry> = { title: 'Nodes', wrap: true, value: ({ nodes }) => spaced(nodes) };
const RESOURCES: Column<Entry> = { title: 'Resources', wrap: true, value: ({ resources }) => spaced(resources) };

const UNSET: Values = { strict: '0', disable: '0', restricted: '0', nofailback: '0' };
const FORBIDS = 'Never run on another node, even if none of these is available.';
const DISABLE: Field = { name: 'disable', label: 'Disabled', type: 'checkbox' };
const COMMENT: Field = { name: 'comment', label: 'Comment' };
const MEMBERS: Field = {
  name: 'resources',
  label: 'Resources',
  type: 'multi',
  required: true,
  options: optionsFrom<HaResource[]>('cluster/ha/resources', (all) => all.map(({ sid }) => sid)),
};

const KINDS: Kind[] = [
  {
    type: 'node-affinity',
    key: 'rule',
    title: 'Node affinity',
    noun: 'node rule',
    purpose: 'A node rule makes resources prefer or require certain nodes.',
    columns: [RESOURCES, NODES, { title: 'Strict', value: ({ strict }) => yesNo(Boolean(strict)) }],
    fields: (nodes) => [
      MEMBERS,
      ...nodes,
      { name: 'strict', label: 'Strict', type: 'checkbox', help: FORBIDS },
      DISABLE,
      COMMENT,
    ],
  },
  {
    type: 'resource-affinity',
    key: 'rule',
    title: 'Resource affinity',
    noun: 'resource rule',
    purpose: 'A resource rule keeps resources together or apart.',
    columns: [
      RESOURCES,
      { title: 'Keep', value: ({ affinity = '' }) => ({ positive: 'Together', negative: 'Apart' })[affinity] ?? affinity },
    ],
    fields: () => [
      { ...MEMBERS, check: (list) => (list.includes(',') ? '' : 'Select at least two resources.') },
      {
        name: 'affinity',
        label: 'Keep',
        required: true,
        options: [
          { value: 'positive', label: 'Together on one node' },
          { value: 'negative', label: 'Apart, each on another node' },
        ],
      },
      DISABLE,
      COMMENT,
    ],
  },
  {
    type: 'group',
    key: 'group',
    title: 'Groups',
    noun: 'group',
    purpose: 'A group is the older form of a node rule. A resource names its group.',
    columns: [
      NODES,
      { title: 'Restricted', value: ({ restricted }) => yesNo(Boolean(restricted)) },
      { title: 'Failback', value: ({ nofailback }) => yesNo(Boolean(!nofailback)) },
    ],
    fields: (nodes) => [
      ...nodes,
      { name: 'restricted', label: 'Restricted', type: 'checkbox', help: FORBIDS },
      { name: 'nofailback', label: 'No failback', type: 'checkbox', help: 'Do not move back to a node with a higher priority.' },
      COMMENT,
    ],
  },
];

function State({ errors, disable }: Entry): VNode {
  if (errors) {
    return <Status tone="bad">has errors</Status>;
  }
  return disable ? <Status tone="quiet">disabled</Status> : <Status tone="good">active</Status>;
}

const DETAILS: Column<Entry> = {
  title: 'Details',
  wrap: true,
  cell: ({ comment, errors = {} }) => (
    <>
      {comment}
      {Object.entries(errors).map(([key, error]) => (
        <p key={key} class="bad">
          {error}
        </p>
      ))}
    </>
  ),
};

function commandOf({ key, type }: Kind, verb: 'add' | 'set' | 'remove', name: string, params?: Params): string {
  const words = key === 'group' ? [`group${verb}`] : ['rules', verb, ...(verb === 'remove' ? [] : [type])];
  return command(['ha-manager', ...words, name], params);
}

function Entries({ kind }: { kind: Kind }): VNode {
  const { key, type, noun } = kind;
  const path = `cluster/ha/${key}s`;
  const query = useQuery<Entry[]>(path);
  const nodes = useNodes().map(({ node }) => node);

  const created = ({ [key]: name = '', ...values }: Values) => ({ name, params: withoutDefaults(withPriorities(values), UNSET) });
  const add = (
    <Action
      label={`Add ${noun}`}
      confirm="Add"
      needs={MANAGES_HA}
      fields={[
        nameField(key, (name) => query.data?.some((entry) => entry[key] === name) ?? false),
        ...kind.fields(nodeFields(nodes, {})),
      ]}
      request={(values) => ({ method: 'POST', path, params: { [key]: created(values).name, type, ...created(values).params } })}
      cli={(values) => commandOf(kind, 'add', created(values).name, created(values).params)}
    />
  );

  const actions = (entry: Entry) => {
    const name = entry[key] ?? '';
    const stored = { ...UNSET, ...valuesOf(entry) };
    const initial = { ...stored, ...nodeValues(entry.nodes) };
    const fields = kind.fields(nodeFields(nodes, initial));
    // The API refuses every change while the entry has an invalid key, and the form has no field to correct one.
    const invalid = Object.keys(entry.errors ?? {}).filter(
      (one) => one !== 'section' && !fields.some((field) => field.name === one),
    );
    const params = (values: Values) =>
      changes(
        { ...stored, ...entry.errors },
        { ...withPriorities(values), ...Object.fromEntries(invalid.map((one) => [one, ''])) },
      );
    return (
      <>
        <Action
          label="Edit"
          title={`Edit ${noun} ${name}`}
          confirm="Save"
          needs={MANAGES_HA}
          fields={fields}
          initial={initial}
          request={(values) => ({
            method: 'PUT',
            path: path + route`/${name}`,
            params: { ...params(values), digest: entry.digest },
          })}
          cli={(values) => commandOf(kind, 'set', name, params(values))}
        >
          {invalid.length > 0 && <p>Saving removes these invalid keys: {invalid.join(', ')}.</p>}
        </Action>
        <Action
          label="Remove"
          title={`Remove ${noun} ${name}`}
          kind="danger"
          needs={MANAGES_HA}
          request={() => ({ method: 'DELETE', path: path + route`/${name}` })}
          cli={() => commandOf(kind, 'remove', name)}
        />
      </>
    );
  };

  const columns: Column<Entry>[] = [
    { title: 'Name', value: (entry) => entry[key] },
    { title: 'State', cell: (entry) => <State {...entry} /> },
    ...kind.columns,
    DETAILS,
  ];
  // Rules of an unknown type are listed with the node rules, so that they can be seen and removed.
  const belongs = (entry: Entry) => key === 'group' || (entry.type === 'resource-affinity') === (type === 'resource-affinity');
  return (
    <Section title={kind.title} actions={add}>
      <Loaded query={query}>
        {(all) => (
          <Table
            label={kind.title}
            rows={all.filter(belongs)}
            columns={columns}
            id={(entry) => entry[key] ?? ''}
            empty={`None. ${kind.purpose}`}
            actions={actions}
          />
        )}
      </Loaded>
    </Section>
  );
}

export default function RulesPage(): VNode {
  const placeholder = featurePlaceholder(useQuery('cluster/ha/rules'));
  if (placeholder) {
    return placeholder;
  }
  return (
    <>
      {KINDS.map((kind) => (
        <Entries key={kind.type} kind={kind} />
      ))}
    </>
  );
}

import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { useNodes } from '../../api/resources';
import type { Need } from '../../api/rights';
import { requestTo, type ItemOf } from '../../api/routes';
import { link, subjectOf } from '../../frame/links';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { applicable, changes, valuesOf } from '../../ui/fields';
import { yesNo } from '../../ui/format';
import { usePlace } from './choices';
import { additionFields, editFields, locationOf, TYPES, withKeyring } from './types';

type Definition = ItemOf<'GET storage'>;

const NEEDS: Need = ['Datastore.Allocate', '/storage'];

/** A new section does not get the flags that are off. */
const FLAGS_OFF = { shared: '0', saferemove: '0', disable: '0' };

function ContentLink({ id }: { id: string }): VNode {
  const views = usePlace().storages.filter(({ storage }) => storage === id);
  const view = views.find(({ status }) => status === 'available') ?? views[0];
  return view ? <a href={link(subjectOf(view), 'content')}>{id}</a> : <>{id}</>;
}

const COLUMNS: Column<Definition>[] = [
  { title: 'ID', value: (one) => one.storage, cell: (one) => <ContentLink id={one.storage} /> },
  { title: 'Type', value: ({ type }) => TYPES[type]?.label ?? type },
  { title: 'Location', wrap: true, value: (one) => locationOf(valuesOf(one)) },
  { title: 'Content', wrap: true, value: (one) => valuesOf(one).content?.replaceAll(',', ', ') },
  { title: 'Nodes', value: (one) => valuesOf(one).nodes ?? 'All' },
  { title: 'Shared', value: (one) => yesNo(Boolean(one.shared)) },
  { title: 'Enabled', value: (one) => yesNo(!one.disable) },
];

export default function Definitions(): VNode {
  const query = useQuery<Definition[]>('storage');
  const nodes = useNodes().map(({ node }) => node);
  const add = (
    <Action
      label="Add storage"
      confirm="Add"
      needs={NEEDS}
      fields={additionFields(nodes)}
      initial={{ type: 'dir', content: 'images' }}
      request={(values) => requestTo('POST storage', changes(FLAGS_OFF, withKeyring(values)))}
    />
  );
  const actions = (definition: Definition) => {
    const { storage, type, digest } = definition;
    const { fields, values: initial } = applicable(editFields(type, nodes), valuesOf(definition));
    return (
      <>
        <Action
          label="Edit"
          title={`Edit storage ${storage}`}
          confirm="Save"
          needs={NEEDS}
          fields={fields}
          initial={initial}
          request={(values) => requestTo('PUT storage/{storage}', { ...changes(initial, withKeyring(values)), storage, digest })}
        />
        <Action
          label="Remove"
          title={`Remove storage ${storage}`}
          kind="danger"
          needs={NEEDS}
          request={() => requestTo('DELETE storage/{storage}', { storage })}
        >
          <p>The data is kept, but guests that have a volume on this storage can no longer start.</p>
        </Action>
      </>
    );
  };
  return (
    <Section title="Storage" actions={query.data && add}>
      <Loaded query={query}>
        {(rows) => (
          <Table label="Storage definitions" rows={rows} columns={COLUMNS} id={(one) => one.storage} actions={actions} />
        )}
      </Loaded>
      <Command text="pvesh get /storage" />
    </Section>
  );
}

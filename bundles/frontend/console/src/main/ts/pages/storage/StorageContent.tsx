import type { VNode } from 'preact';
import { command } from '../../api/commands';
import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import type { StorageResource } from '../../api/resources';
import type { ItemOf } from '../../api/routes';
import { link } from '../../frame/links';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { bytes, time } from '../../ui/format';

type Volume = ItemOf<'GET nodes/{node}/storage/{storage}/content'>;

const COLUMNS: Column<Volume>[] = [
  { title: 'Volume', value: (volume) => volume.volid },
  { title: 'Content', value: (volume) => volume.content },
  { title: 'Format', value: (volume) => volume.format },
  { title: 'Size', value: (volume) => volume.size, cell: (volume) => bytes(volume.size) },
  {
    title: 'Guest',
    value: (volume) => volume.vmid,
    cell: ({ vmid }) => vmid && <a href={link(['guest', String(vmid)])}>{vmid}</a>,
  },
  { title: 'Created', value: (volume) => time(volume.ctime) },
];

export default function StorageContent({ storage }: { storage: StorageResource }): VNode {
  const path = route`nodes/${storage.node}/storage/${storage.storage}/content`;
  const remove = ({ volid }: Volume) => (
    <Action
      label="Delete"
      title={`Delete volume ${volid}`}
      kind="danger"
      needs={['Datastore.Allocate', `/storage/${storage.storage}`]}
      request={() => ({ method: 'DELETE', path: path + route`/${volid}` })}
      cli={() => command(['pvesm', 'free', volid])}
    >
      <p>The volume's data is lost permanently.</p>
    </Action>
  );
  return (
    <Section title="Volumes">
      <Loaded query={useQuery<Volume[]>(path, { seconds: 30, events: false })}>
        {(rows) => (
          <Table
            label="Volumes"
            rows={rows}
            columns={COLUMNS}
            id={(volume) => volume.volid}
            empty="No volumes."
            filter
            actions={remove}
          />
        )}
      </Loaded>
      <Command text={command(['pvesm', 'list', storage.storage])} />
    </Section>
  );
}

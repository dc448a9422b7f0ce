import type { VNode } from 'preact';
import { command } from '../../api/commands';
import { route, withQuery } from '../../api/http';
import { useQuery } from '../../api/query';
import type { StorageResource } from '../../api/resources';
import { link } from '../../frame/links';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { bytes, time } from '../../ui/format';
import { ArchiveActions, Prune } from '../backup/ArchiveActions';
import { Restore } from './Restore';
import { Upload } from './Upload';
import { storagePath, type Volume } from './choices';

const COLUMNS: Column<Volume>[] = [
  {
    title: 'Volume',
    wrap: true,
    value: ({ volid, notes = '' }) => `${volid} ${notes}`,
    cell: (volume) => (
      <>
        {volume.volid}
        {volume.protected ? (
          <p>
            <Status tone="good">Protected</Status>
          </p>
        ) : null}
        {volume.notes && <p class="quiet">{volume.notes}</p>}
      </>
    ),
  },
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

/** The volumes of a storage, or only the backups of one guest or of all. */
export function Volumes({ storage, backupsOf }: { storage: StorageResource; backupsOf?: number | 'all' }): VNode {
  const path = `${storagePath(storage)}/content`;
  const only = backupsOf ? { content: 'backup', vmid: backupsOf === 'all' ? undefined : backupsOf } : {};
  const remove = ({ volid, protected: isProtected }: Volume) => (
    <Action
      label="Delete"
      title={`Delete volume ${volid}`}
      kind="danger"
      needs={['Datastore.Allocate', `/storage/${storage.storage}`]}
      unavailable={Boolean(isProtected) && 'The backup is protected.'}
      request={() => ({ method: 'DELETE', path: path + route`/${volid}` })}
      cli={() => command(['pvesm', 'free', volid])}
    >
      <p>The volume's data is lost permanently.</p>
    </Action>
  );
  return (
    <>
      <Loaded query={useQuery<Volume[]>(withQuery(path, only), { seconds: 30, events: false })}>
        {(rows) => (
          <Table
            label={`Volumes on ${storage.storage}`}
            rows={rows}
            columns={backupsOf ? COLUMNS.filter(({ title }) => title !== 'Content' && title !== 'Format') : COLUMNS}
            id={(volume) => volume.volid}
            empty={backupsOf ? 'No backups.' : 'No volumes.'}
            filter={typeof backupsOf !== 'number'}
            actions={(volume) => (
              <>
                {volume.content === 'backup' && <Restore node={storage.node} archive={volume.volid} />}
                {volume.content === 'backup' && <ArchiveActions storage={storage} archive={volume} />}
                {remove(volume)}
              </>
            )}
          />
        )}
      </Loaded>
      <Command text={command(['pvesm', 'list', storage.storage], only)} />
    </>
  );
}

export default function StorageContent({ storage }: { storage: StorageResource }): VNode {
  return (
    <Section
      title="Volumes"
      actions={
        <>
          <Upload storage={storage} />
          {storage.content.split(',').includes('backup') && <Prune storage={storage} />}
        </>
      }
    >
      <Volumes storage={storage} />
    </Section>
  );
}

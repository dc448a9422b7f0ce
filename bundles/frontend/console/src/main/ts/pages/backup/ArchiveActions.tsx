import type { VNode } from 'preact';
import { route, withQuery } from '../../api/http';
import { useQuery } from '../../api/query';
import { compareText, type StorageResource } from '../../api/resources';
import type { Need } from '../../api/rights';
import type { Reply } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Loaded } from '../../ui/Layout';
import { filled, type Values } from '../../ui/fields';
import { storagePath, usePlace, type Volume } from '../storage/choices';
import { RETENTION_FIELDS, retentionOf } from './jobs';

const MAX_PREVIEW = 50;

const allocates = ({ storage }: StorageResource): Need => ['Datastore.AllocateSpace', `/storage/${storage}`];

/** Returns the storages for backups: a local one for each node, and a shared one once, on a node that has it available. */
export function useBackupStorages(): StorageResource[] {
  const rank = ({ status }: StorageResource) => Number(status !== 'available');
  const all = usePlace()
    .storages.filter(({ content }) => content.split(',').includes('backup'))
    .sort((a, b) => compareText(a.storage, b.storage) || rank(a) - rank(b) || compareText(a.node, b.node));
  return all.filter((one, index) => !one.shared || all[index - 1]?.storage !== one.storage);
}

export function ArchiveActions({ storage, archive }: { storage: StorageResource; archive: Volume }): VNode {
  const change = (params: Values) => ({
    method: 'PUT' as const,
    path: storagePath(storage) + route`/content/${archive.volid}`,
    params,
  });
  const label = archive.protected ? 'Unprotect' : 'Protect';
  return (
    <>
      <Action
        label={label}
        title={`${label} ${archive.volid}`}
        needs={allocates(storage)}
        request={() => change({ protected: archive.protected ? '0' : '1' })}
      >
        <p>A protected backup is neither pruned nor deleted, and does not count for the retention.</p>
      </Action>
      <Action
        label="Notes"
        title={`Notes of ${archive.volid}`}
        confirm="Save"
        needs={allocates(storage)}
        fields={[{ name: 'notes', label: 'Text', type: 'textarea' }]}
        initial={{ notes: archive.notes ?? '' }}
        request={change}
      />
    </>
  );
}

function Preview({ path }: { path: string }): VNode {
  return (
    <Loaded query={useQuery<Reply<'GET nodes/{node}/storage/{storage}/prunebackups'>>(path, { seconds: 30, events: false })}>
      {(marks) => {
        const removed = marks.filter(({ mark }) => mark === 'remove').map(({ volid }) => volid);
        return (
          <>
            <p>
              This removes {removed.length} of {marks.length} backups permanently.
            </p>
            {removed.length > 0 && (
              <pre class="log" tabIndex={0}>
                {removed.slice(0, MAX_PREVIEW).join('\n') + (removed.length > MAX_PREVIEW ? '\n…' : '')}
              </pre>
            )}
          </>
        );
      }}
    </Loaded>
  );
}

/** Prunes a storage, and shows beforehand what that removes. */
export function Prune({ storage }: { storage: StorageResource }): VNode {
  const path = `${storagePath(storage)}/prunebackups`;
  const params = (values: Values) => filled({ 'prune-backups': retentionOf(values) });
  return (
    <Action
      label="Prune"
      title={`Prune the backups on ${storage.storage}`}
      kind="danger"
      needs={['Datastore.Allocate', `/storage/${storage.storage}`]}
      fields={RETENTION_FIELDS}
      request={(values) => ({ method: 'DELETE', path, params: params(values) })}
    >
      {(values: Values) =>
        (values.retention !== 'counts' || retentionOf(values)) && <Preview path={withQuery(path, params(values))} />
      }
    </Action>
  );
}

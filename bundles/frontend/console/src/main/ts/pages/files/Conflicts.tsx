import type { VNode } from 'preact';
import { quote, shellCommand } from '../../api/commands';
import { useQuery } from '../../api/query';
import { requestTo, type ElementOf, type ItemOf } from '../../api/routes';
import { here, parameter } from '../../frame/router';
import { Action } from '../../ui/Action';
import { Buttons, Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { Comparison } from './Comparison';
import { blobOf, contentRoute, fileLink, FILES, FORCE, procedureOf, type Content } from './files';
import './files.css';

type Conflict = ElementOf<Merge['conflicts']>;
type Merge = ItemOf<'GET cluster/files/conflicts'>;

function OtherVersion({ path, copy }: { path: string; copy: string }): VNode {
  const current = useQuery<Content>(contentRoute(path));
  const other = useQuery<Content>(contentRoute(copy)).data;
  const procedure = procedureOf(path);
  return (
    <>
      <h3 class="lines">From the current {path} to the other version</h3>
      <Comparison
        label="Differences of the other version"
        before={{ route: contentRoute(path), optional: true }}
        after={{ route: contentRoute(copy) }}
      />
      <Buttons>
        <Action
          label="Use the other version"
          title={`Replace ${path} with the other version`}
          confirm="Replace"
          unavailable={procedure?.reason ?? ((!other || (!current.data && !current.error)) && 'The files are being read.')}
          fields={[FORCE]}
          request={({ force }) => ({
            method: 'PUT',
            path: `${FILES}/content`,
            params: { path, force, digest: current.data?.digest, create: current.data ? 0 : 1 },
            upload: other && blobOf(other),
          })}
          cli={() => `cp ${quote(`/etc/pve/${copy}`)} ${quote(`/etc/pve/${path}`)}`}
        >
          <p>The current version stays in the history.</p>
        </Action>
        <a href={procedure?.href ?? fileLink(path)}>{procedure?.title ?? 'Edit the current file'}</a>
      </Buttons>
    </>
  );
}

function MergeSection({ merge: { id, directory, conflicts } }: { merge: Merge }): VNode {
  const selected = conflicts.find(({ copy }) => copy === parameter('copy'));
  const columns: Column<Conflict>[] = [
    {
      title: 'Path',
      value: ({ path }) => path,
      cell: ({ path }) => (
        <a class="file-name" href={fileLink(path)}>
          {path}
        </a>
      ),
    },
    { title: 'Reason', wrap: true, value: ({ reason }) => reason },
    {
      title: 'Other version',
      cell: ({ copy }) =>
        copy ? (
          <a class="file-name" href={here({ copy })}>
            Compare
          </a>
        ) : (
          <span class="quiet">none</span>
        ),
    },
  ];
  const acknowledge = (
    <Action
      label="Acknowledge"
      title={`Acknowledge the conflicts of merge ${id}`}
      kind="danger"
      request={() => requestTo('DELETE cluster/files/conflicts/{id}', { id })}
      cli={() => shellCommand('tree:acknowledge', id)}
    >
      <p>The current files stay in effect. The other versions are deleted, and the cluster stops reporting the conflicts.</p>
    </Action>
  );
  return (
    <Section title={`Merge ${id}`} actions={acknowledge}>
      <p class="lines">
        Two partitions changed these paths differently. One version is in effect; the other is kept in{' '}
        <a href={fileLink(directory)}>{directory}</a>.
      </p>
      <Table
        label={`Conflicts of merge ${id}`}
        rows={conflicts}
        columns={columns}
        id={({ path, reason }) => `${path} ${reason}`}
      />
      {selected?.copy && <OtherVersion path={selected.path} copy={selected.copy} />}
    </Section>
  );
}

export default function Conflicts(): VNode {
  return (
    <Loaded query={useQuery<Merge[]>(`${FILES}/conflicts`)}>
      {(merges) =>
        merges.length > 0 ? (
          merges.map((merge) => <MergeSection key={merge.id} merge={merge} />)
        ) : (
          <Section title="Merge conflicts">
            <Status tone="good">There are no conflicts.</Status>
            <p class="quiet">
              A conflict arises when two writable partitions of the cluster change the same file and then meet again.
            </p>
          </Section>
        )
      }
    </Loaded>
  );
}

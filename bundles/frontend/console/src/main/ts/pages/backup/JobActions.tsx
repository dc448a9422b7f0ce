import type { VNode } from 'preact';
import { command } from '../../api/commands';
import { withQuery } from '../../api/http';
import { useQuery } from '../../api/query';
import { useNodes } from '../../api/resources';
import type { Need } from '../../api/rights';
import { requestTo, type Reply } from '../../api/routes';
import { link } from '../../frame/links';
import { Action, Button } from '../../ui/Action';
import { Dialog, openDialog } from '../../ui/Dialog';
import { Buttons, Loaded } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { flag, labeled, optionsFrom, type Field, type Values } from '../../ui/fields';
import { time } from '../../ui/format';
import { useBackupStorages } from './ArchiveActions';
import { DEFAULTS, RETENTION_FIELDS, formOf, parametersOf, type GuestState, type Job } from './jobs';

const MODIFY: Need = ['Sys.Modify', '/'];

/** Returns the fields of a new job, or of one with these values. */
function useFields(initial: Values): Field[] {
  const nodes = useNodes().map(({ node }) => node);
  const storages = [...new Set([...useBackupStorages().map(({ storage }) => storage), initial.storage ?? []].flat())];
  const selects = (kind: string) => (values: Values) => values.selection === kind;
  const onStorage = () => !initial.dumpdir;
  return [
    { name: 'schedule', label: 'Schedule', required: true, help: 'Such as 02:00, mon..fri 22:30, or sat 03:00.' },
    { name: 'storage', label: 'Storage', required: true, options: storages, when: onStorage },
    {
      name: 'selection',
      label: 'Guests',
      required: true,
      options: labeled({ all: 'All', vmid: 'By ID', pool: 'A pool' }),
      preset: () => 'all',
    },
    { name: 'exclude', label: 'Except these IDs', placeholder: 'None', when: selects('all') },
    { name: 'vmid', label: 'IDs', required: true, help: 'Separate them with commas.', when: selects('vmid') },
    {
      name: 'pool',
      label: 'Pool',
      required: true,
      options: optionsFrom<Reply<'GET pools'>>('pools', (pools) => pools.map(({ poolid }) => poolid)),
      when: selects('pool'),
    },
    { name: 'node', label: 'Node', options: nodes, placeholder: 'All' },
    { name: 'mode', label: 'Mode', required: true, options: ['snapshot', 'suspend', 'stop'] },
    {
      name: 'compress',
      label: 'Compression',
      required: true,
      options: labeled({ '0': 'None', [initial.compress && initial.compress !== '0' ? initial.compress : '1']: 'Deflate' }),
    },
    ...RETENTION_FIELDS,
    { name: 'notes-template', label: 'Notes', placeholder: 'Such as {{guestname}}', when: onStorage },
    { name: 'comment', label: 'Comment' },
    flag('repeat-missed', 'Repeat a missed run'),
    flag('enabled', 'Enabled', true),
  ];
}

export function AddJob(): VNode {
  return (
    <Action
      label="Add job"
      title="Add a backup job"
      confirm="Add"
      needs={MODIFY}
      fields={[{ name: 'id', label: 'Name', placeholder: 'Random' }, ...useFields(DEFAULTS)]}
      initial={DEFAULTS}
      request={(values) => requestTo('POST cluster/backup', parametersOf(DEFAULTS, values))}
    />
  );
}

const GUEST_COLUMNS: Column<GuestState>[] = [
  { title: 'Guest', value: ({ vmid }) => vmid, cell: ({ vmid }) => <a href={link(['guest', String(vmid), 'backup'])}>{vmid}</a> },
  { title: 'Node', value: ({ node }) => node },
  { title: 'State', value: ({ state }) => state },
  { title: 'Last success', value: (guest) => (guest['last-success'] ? time(guest['last-success']) : 'Never') },
  { title: 'Error', wrap: true, value: ({ error }) => error },
];

function Guests({ id, close }: { id: string; close: () => void }): VNode {
  const query = useQuery<GuestState[]>(withQuery('cluster/backup-info/status', { id }), { seconds: 5, events: false });
  return (
    <Dialog title={`Guests of job ${id}`} onClose={close} wide>
      <Loaded query={query}>
        {(rows) => (
          <Table label="Guests" rows={rows} columns={GUEST_COLUMNS} id={({ vmid }) => String(vmid)} empty="No guests." filter />
        )}
      </Loaded>
      <Buttons>
        <Button label="Close" onClick={close} />
      </Buttons>
    </Dialog>
  );
}

export function JobActions({ job }: { job: Job }): VNode {
  const { id, digest } = job;
  const initial = formOf(job);
  return (
    <>
      <Action
        label="Edit"
        title={`Edit job ${id}`}
        confirm="Save"
        needs={MODIFY}
        fields={useFields(initial)}
        initial={{ ...(!initial.dumpdir && { storage: 'local' }), ...initial }}
        request={(values) => requestTo('PUT cluster/backup/{id}', { ...parametersOf(initial, values), id, digest })}
      />
      <Action
        label="Run"
        title={`Run job ${id} now`}
        needs={MODIFY}
        request={() => requestTo('POST cluster/backup/{id}/run', { id })}
        cli={() => command(['quorate', 'backup-job', 'run', id])}
      >
        <p>Each node that is online starts a task for its guests, and then prunes their archives.</p>
      </Action>
      <Button label="Guests" onClick={() => openDialog((close) => <Guests id={id} close={close} />)} />
      <Action
        label="Remove"
        title={`Remove job ${id}`}
        kind="danger"
        needs={MODIFY}
        request={() => requestTo('DELETE cluster/backup/{id}', { id })}
      >
        <p>The job's archives stay.</p>
      </Action>
    </>
  );
}

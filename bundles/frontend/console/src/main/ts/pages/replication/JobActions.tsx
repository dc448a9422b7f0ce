import type { VNode } from 'preact';
import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import { nameOf, useNodes, type GuestResource } from '../../api/resources';
import { denial, type Need } from '../../api/rights';
import { requestTo, type ItemOf, type Reply } from '../../api/routes';
import { Action, Button } from '../../ui/Action';
import { Dialog, openDialog } from '../../ui/Dialog';
import { Buttons, Loaded } from '../../ui/Layout';
import { changes, flag, valuesOf, type Field, type Values } from '../../ui/fields';
import { privilegeOn } from '../guest/guest';

/** A job, with the node of its VM if the VM exists. */
export type Job = ItemOf<'GET cluster/replication'> & { node?: string };

export const DEFAULT_SCHEDULE = '*/15';

const ENABLED = { disable: '0' };

const FIELDS: Field[] = [
  {
    name: 'schedule',
    label: 'Schedule',
    placeholder: DEFAULT_SCHEDULE,
    help: 'Such as */5 for every five minutes, hourly, or mon..fri 22:30.',
  },
  { name: 'rate', label: 'Rate limit (MB/s)', placeholder: 'Unlimited' },
  { name: 'comment', label: 'Comment' },
  flag('disable', 'Disabled'),
];

export function AddJob({ vms, jobs }: { vms: GuestResource[]; jobs: Job[] }): VNode {
  const nodes = useNodes().map(({ node }) => node);
  const allowed = vms.filter((vm) => !denial(privilegeOn(vm, 'VM.Replicate')));
  const targets = ({ guest }: Values) => nodes.filter((node) => node !== vms.find(({ vmid }) => vmid === Number(guest))?.node);
  const nextId = (guest = '') =>
    `${guest}-${Math.max(0, ...jobs.filter((job) => job.guest === Number(guest)).map(({ jobnum }) => jobnum + 1))}`;
  return (
    <Action
      label="Add job"
      title="Add a replication job"
      confirm="Add"
      unavailable={allowed.length === 0 && 'This needs a VM on which you have the privilege VM.Replicate.'}
      fields={[
        {
          name: 'guest',
          label: 'VM',
          required: true,
          options: allowed.map((vm) => ({ value: String(vm.vmid), label: nameOf(vm) })),
        },
        { name: 'target', label: 'Target node', required: true, options: targets },
        ...FIELDS,
      ]}
      initial={{ guest: allowed.length === 1 ? String(allowed[0]?.vmid) : '' }}
      request={({ guest, ...values }) =>
        requestTo('POST cluster/replication', { id: nextId(guest), type: 'local', ...changes(ENABLED, values) })
      }
    />
  );
}

function Log({ node, id, close }: { node: string; id: string; close: () => void }): VNode {
  const query = useQuery<Reply<'GET nodes/{node}/replication/{id}/log'>>(route`nodes/${node}/replication/${id}/log?limit=1000`, {
    seconds: 3,
  });
  return (
    <Dialog title={`Last run of job ${id}`} onClose={close} wide>
      <Loaded query={query}>
        {(lines) => (
          <pre class="log" tabIndex={0}>
            {lines.map(({ t }) => t).join('\n') || 'The job has not run yet.'}
          </pre>
        )}
      </Loaded>
      <Buttons>
        <Button label="Close" onClick={close} />
      </Buttons>
    </Dialog>
  );
}

export function JobActions({ job }: { job: Job }): VNode {
  const { id, node = '', digest } = job;
  const needs: Need = ['VM.Replicate', `/vms/${job.guest}`];
  const unavailable = !node && 'The VM does not exist.';
  const initial = { ...ENABLED, ...valuesOf(job) };
  return (
    <>
      <Action
        label="Edit"
        title={`Edit job ${id}`}
        confirm="Save"
        needs={needs}
        fields={FIELDS}
        initial={initial}
        request={(values) => requestTo('PUT cluster/replication/{id}', { ...changes(initial, values), id, digest })}
      />
      <Action
        label="Run"
        title={`Run job ${id} now`}
        needs={needs}
        unavailable={unavailable}
        request={() => requestTo('POST nodes/{node}/replication/{id}/schedule_now', { node, id })}
      />
      <Button
        label="Log"
        unavailable={unavailable}
        onClick={() => openDialog((close) => <Log node={node} id={id} close={close} />)}
      />
      <Action
        label="Remove"
        title={`Remove job ${id}`}
        kind="danger"
        needs={needs}
        fields={[
          flag('keep', 'Keep the replicas'),
          { ...flag('force', 'Skip the cleanup'), help: 'Select this if a node has failed permanently.' },
        ]}
        request={(values) => requestTo('DELETE cluster/replication/{id}', { ...values, id })}
      />
    </>
  );
}

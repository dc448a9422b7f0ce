import type { RenderableProps, VNode } from 'preact';
import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import { isGuest, useResources, type GuestResource } from '../../api/resources';
import type { Reply } from '../../api/routes';
import { link } from '../../frame/links';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { valuesOf } from '../../ui/fields';
import { sentence, time } from '../../ui/format';
import { AddJob, DEFAULT_SCHEDULE, JobActions, type Job } from './JobActions';

/** Only the VM's node knows the state. The rows of one node share a request. */
function State({ job: { id, node, disable, remove_job } }: { job: Job }): VNode {
  const { data, error } = useQuery<Reply<'GET nodes/{node}/replication'>>(node ? route`nodes/${node}/replication` : null, {
    seconds: 3,
  });
  const status = data?.find((one) => one.id === id);
  if (error || !status) {
    return <Status tone={error ? 'warn' : 'quiet'}>{error ? sentence(error.message) : 'Unknown'}</Status>;
  }
  const phase = remove_job ? 'Being removed' : status.pid ? 'Running' : disable ? 'Disabled' : '';
  return (
    <>
      <Status tone={status.error ? 'bad' : status.last_sync && !disable ? 'good' : 'quiet'}>
        {status.last_sync ? `Copied ${time(status.last_sync)}` : 'No copy yet'}
      </Status>
      {status.error && <p class="bad">{sentence(status.error)}</p>}
      <p class="quiet">{phase || (status.next_sync > 0 && `Next run ${time(status.next_sync)}`)}</p>
    </>
  );
}

const COLUMNS: Column<Job>[] = [
  { title: 'Job', value: (job) => job.id, cell: (job) => <a href={link(['guest', String(job.guest)])}>{job.id}</a> },
  { title: 'From', value: (job) => job.node },
  { title: 'To', value: (job) => valuesOf(job)[job.target === job.node ? 'source' : 'target'] },
  { title: 'Schedule', value: (job) => valuesOf(job).schedule ?? DEFAULT_SCHEDULE },
  { title: 'State', wrap: true, cell: (job) => <State job={job} /> },
  { title: 'Comment', wrap: true, value: (job) => valuesOf(job).comment },
];

/** The replication jobs of one VM, or of all. */
export default function Replication({ guest }: RenderableProps<{ guest?: GuestResource }>): VNode {
  const query = useQuery<Job[]>('cluster/replication');
  const guests = (useResources().data ?? []).filter(isGuest);
  const nodes = new Map(guests.map(({ vmid, node }) => [vmid, node]));
  const jobs = (query.data ?? [])
    .filter((job) => !guest || job.guest === guest.vmid)
    .map((job) => ({ ...job, node: nodes.get(job.guest) }));
  return (
    <Section
      title="Replication"
      actions={query.data && <AddJob vms={guest ? [guest] : guests.filter(({ type }) => type === 'qemu')} jobs={jobs} />}
    >
      <p class="quiet">
        A job copies a VM's local disks to another node. A recovery there loses the changes since the last copy.
      </p>
      <Loaded query={query}>
        {() => (
          <Table
            label="Replication jobs"
            rows={jobs}
            columns={COLUMNS}
            id={(job) => job.id}
            empty="There are no jobs."
            actions={(job) => <JobActions job={job} />}
          />
        )}
      </Loaded>
      <Command text="pvesr status" />
    </Section>
  );
}

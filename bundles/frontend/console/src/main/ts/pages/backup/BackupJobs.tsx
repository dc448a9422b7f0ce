import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { useQuery } from '../../api/query';
import type { StorageResource } from '../../api/resources';
import type { Reply } from '../../api/routes';
import { Command } from '../../ui/Copy';
import { Fields } from '../../ui/Form';
import { Loaded, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { sentence, time } from '../../ui/format';
import { Volumes } from '../storage/StorageContent';
import { Prune, useBackupStorages } from './ArchiveActions';
import { AddJob, JobActions } from './JobActions';
import { describeSelection, formOf, retentionOf, summarize, type GuestState, type Job } from './jobs';

const MAX_NAMED_GUESTS = 20;

/** All rows share a request. */
function State({ job }: { job: Job }): VNode {
  const { data, error } = useQuery<GuestState[]>('cluster/backup-info/status', { seconds: 5, events: false });
  if (!data) {
    return <Status tone="quiet">{error ? sentence(error.message) : 'Unknown'}</Status>;
  }
  const { text, tone } = summarize(data.filter(({ id }) => id === job.id));
  return <Status tone={tone}>{text}</Status>;
}

function nextRun(job: Job): string {
  if (formOf(job).enabled === '0') {
    return 'Disabled';
  }
  return job['next-run'] ? `Next run ${time(job['next-run'])}` : 'No further run';
}

/** A column with a detail below each value. */
function column(title: string, value: (job: Job) => string | undefined, detail: (job: Job) => string | undefined): Column<Job> {
  const cell = (job: Job) => (
    <>
      {value(job)}
      {detail(job) && <p class="quiet">{detail(job)}</p>}
    </>
  );
  return { title, wrap: true, value, cell };
}

const COLUMNS: Column<Job>[] = [
  column(
    'Job',
    (job) => job.id,
    (job) => formOf(job).comment,
  ),
  column('Schedule', (job) => formOf(job).schedule, nextRun),
  column(
    'Guests',
    describeSelection,
    (job) =>
      `To ${formOf(job).dumpdir ?? formOf(job).storage ?? 'local'}, ${retentionOf(formOf(job)).replaceAll(',', ', ') || 'with its retention'}`,
  ),
  { title: 'State', wrap: true, cell: (job) => <State job={job} /> },
];

function Uncovered(): VNode | null {
  const { data = [] } = useQuery<Reply<'GET cluster/backup-info/not-backed-up'>>('cluster/backup-info/not-backed-up', {
    seconds: 30,
  });
  const named = data.slice(0, MAX_NAMED_GUESTS).map(({ vmid }) => vmid);
  return data.length === 0 ? null : (
    <Notice tone="info">
      No enabled job covers these guests: {named.join(', ')}
      {data.length > named.length && ` and ${data.length - named.length} more`}.
    </Notice>
  );
}

/** Shows one storage at a time, because a listing can be long, and mounts its storage. */
function Archives(): VNode | null {
  const storages = useBackupStorages().filter(({ status }) => status === 'available');
  const [chosen, choose] = useState('');
  const storage = storages.find(({ id }) => id === chosen) ?? storages[0];
  const label = (one: StorageResource) => (one.shared ? one.storage : `${one.storage} on ${one.node}`);
  const options = storages.map((one) => ({ value: one.id, label: label(one) }));
  return storage ? (
    <Section title="Archives" actions={<Prune storage={storage} />}>
      <Fields
        fields={[{ name: 'shown', label: 'Archives on', required: true, options }]}
        values={{ shown: storage.id }}
        errors={{}}
        onChange={(_, id) => choose(id)}
      />
      <Volumes key={storage.id} storage={storage} backupsOf="all" />
    </Section>
  ) : null;
}

export default function BackupJobs(): VNode {
  return (
    <>
      <Section title="Backup jobs" actions={<AddJob />}>
        <Uncovered />
        <Loaded query={useQuery<Job[]>('cluster/backup')}>
          {(jobs) => (
            <Table
              label="Backup jobs"
              rows={jobs}
              columns={COLUMNS}
              id={(job) => job.id}
              empty="There are no jobs."
              actions={(job) => <JobActions job={job} />}
            />
          )}
        </Loaded>
        <Command text="quorate backup-job status" />
      </Section>
      <Archives />
    </>
  );
}

import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import type { Task } from '../../api/tasks';
import { Button } from '../../ui/Action';
import { Dialog, openDialog } from '../../ui/Dialog';
import { Buttons, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { TaskLog } from '../../ui/TaskLog';
import { time } from '../../ui/format';

const VERBS = new Map([
  ['plugininstall', 'Install'],
  ['pluginrollback', 'Roll back'],
  ['pluginremove', 'Remove'],
]);

function describe({ type, id }: Task): string {
  return `${VERBS.get(type)} ${id || 'a plugin'}`;
}

function result({ endtime, status }: Task): VNode {
  return endtime ? <Status tone={status === 'OK' ? 'good' : 'bad'}>{status}</Status> : <Status tone="info">running</Status>;
}

const COLUMNS: Column<Task>[] = [
  { title: 'Started', value: (task) => time(task.starttime) },
  { title: 'Change', value: describe },
  { title: 'User', value: (task) => task.user },
  { title: 'Result', wrap: true, cell: result },
];

function showLog(task: Task): void {
  openDialog((close) => (
    <Dialog title={describe(task)} onClose={close}>
      <TaskLog upid={task.upid} />
      <Buttons>
        <button type="submit" onClick={close}>
          Close
        </button>
      </Buttons>
    </Dialog>
  ));
}

/** The recent tasks that changed plugins; nothing if there are none. */
export function Rollouts(): VNode | null {
  const tasks = (useQuery<Task[]>('cluster/tasks', { seconds: 5 }).data ?? [])
    .filter(({ type }) => VERBS.has(type))
    .sort((a, b) => b.starttime - a.starttime);
  return tasks.length === 0 ? null : (
    <Section title="Recent rollouts">
      <Table
        label="Rollouts"
        rows={tasks}
        columns={COLUMNS}
        id={({ upid }) => upid}
        actions={(task) => <Button label="Show log" onClick={() => showLog(task)} />}
      />
    </Section>
  );
}

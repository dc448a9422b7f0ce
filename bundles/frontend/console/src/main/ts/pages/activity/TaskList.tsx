import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { describeTask, stopperOf, type Task } from '../../api/tasks';
import { Dialog, openDialog } from '../../ui/Dialog';
import { Buttons, Loaded } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { TaskLog } from '../../ui/TaskLog';
import { duration, time } from '../../ui/format';

function showLog(task: Task): void {
  openDialog((close) => (
    <Dialog title={describeTask(task)} onClose={close} wide>
      <TaskLog upid={task.upid} />
      <Buttons>
        <button type="submit" onClick={close}>
          Close
        </button>
      </Buttons>
    </Dialog>
  ));
}

const COLUMNS: Column<Task>[] = [
  { title: 'Started', value: (task) => time(task.starttime) },
  {
    title: 'Task',
    value: describeTask,
    cell: (task) => (
      <button type="button" class="link" onClick={() => showLog(task)}>
        {describeTask(task)}
      </button>
    ),
  },
  { title: 'Node', value: (task) => task.node },
  { title: 'User', value: (task) => task.user },
  {
    title: 'Duration',
    value: ({ starttime, endtime }) => endtime && endtime - starttime,
    cell: ({ starttime, endtime }) => duration(endtime && endtime - starttime),
  },
  {
    title: 'Result',
    wrap: true,
    value: (task) => task.status ?? 'running',
    cell: ({ endtime, status = '' }) =>
      endtime === undefined ? (
        <Status tone="info">running</Status>
      ) : (
        <Status tone={status === 'OK' ? 'good' : status.startsWith('WARNINGS') || stopperOf(status) ? 'warn' : 'bad'}>
          {status}
        </Status>
      ),
  },
];

/** Lists the tasks of an API path, newest first. `id` selects those of one object. */
export function TaskList({ label, path, id, filter }: { label: string; path: string; id?: string; filter?: boolean }): VNode {
  return (
    <Loaded query={useQuery<Task[]>(path, { seconds: 3 })}>
      {(tasks) => (
        <Table
          label={label}
          rows={tasks.filter((task) => id === undefined || task.id === id).sort((a, b) => b.starttime - a.starttime)}
          columns={COLUMNS}
          id={(task) => task.upid}
          empty="No tasks."
          filter={filter}
        />
      )}
    </Loaded>
  );
}

import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import type { ItemOf } from '../../api/routes';
import { Loaded } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { time } from '../../ui/format';

type Entry = ItemOf<'GET cluster/log'>;

const WARNING = 4;

const COLUMNS: Column<Entry>[] = [
  { title: 'Time', value: (entry) => time(entry.time) },
  { title: 'Node', value: (entry) => entry.node },
  { title: 'Source', value: (entry) => entry.tag },
  { title: 'User', value: (entry) => entry.user },
  {
    title: 'Message',
    wrap: true,
    value: (entry) => entry.msg,
    cell: ({ pri, msg }) => (pri > WARNING ? msg : <Status tone={pri === WARNING ? 'warn' : 'bad'}>{msg}</Status>),
  },
];

/** Lists the newest entries of the cluster log. */
export function ClusterLog({ label, entries, filter }: { label: string; entries: number; filter?: boolean }): VNode {
  return (
    <Loaded query={useQuery<Entry[]>(`cluster/log?max=${entries}`, { seconds: 5 })}>
      {(rows) => (
        <Table
          label={label}
          rows={rows}
          columns={COLUMNS}
          id={(entry) => `${entry.id} ${entry.time}`}
          empty="The log is empty."
          filter={filter}
        />
      )}
    </Loaded>
  );
}

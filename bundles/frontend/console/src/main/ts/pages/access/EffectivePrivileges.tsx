import type { VNode } from 'preact';
import { withQuery } from '../../api/http';
import { useQuery } from '../../api/query';
import type { Privileges } from '../../api/rights';
import { Command } from '../../ui/Copy';
import { Loaded } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { pveum } from './accounts';
import { privilegeRows, type PrivilegeRow } from './privileges';

const COLUMNS: Column<PrivilegeRow>[] = [
  { title: 'Path', value: (row) => row.path },
  { title: 'Privileges', wrap: true, value: (row) => row.text },
];

/** What a user may do, after groups, roles and propagation have been resolved. */
export function EffectivePrivileges({ id }: { id: string }): VNode {
  return (
    <>
      <Loaded query={useQuery<Privileges>(withQuery('access/permissions', { userid: id }))}>
        {(all) => (
          <Table label="Privileges" rows={privilegeRows(all)} columns={COLUMNS} id={({ path }) => path} empty="No privileges." />
        )}
      </Loaded>
      <Command text={pveum('user permissions', [id])} />
    </>
  );
}

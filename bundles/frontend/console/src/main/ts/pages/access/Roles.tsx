import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import type { Need } from '../../api/rights';
import { requestTo, type ItemOf } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { optionsFrom, type Field } from '../../ui/fields';
import { pveum, words } from './accounts';

type Role = ItemOf<'GET access/roles'>;

const MODIFY: Need = ['Sys.Modify', '/access'];

const PRIVILEGES: Field = {
  name: 'privs',
  label: 'Privileges',
  type: 'multi',
  required: true,
  options: optionsFrom('access/roles/Administrator', (all: object) => Object.keys(all)),
};

const COLUMNS: Column<Role>[] = [
  { title: 'Role', value: (role) => role.roleid },
  { title: 'Origin', value: (role) => (role.special ? 'Built in' : 'Custom') },
  { title: 'Privileges', wrap: true, value: (role) => words(role.privs).join(', ') || 'None' },
];

function actions({ roleid, privs = '', special }: Role): VNode | null {
  return special ? null : (
    <>
      <Action
        label="Edit"
        title={`Edit the role ${roleid}`}
        confirm="Save"
        wide
        needs={MODIFY}
        fields={[PRIVILEGES]}
        initial={{ privs }}
        request={(params) => requestTo('PUT access/roles/{roleid}', { ...params, roleid })}
        cli={(values) => pveum('role modify', [roleid], values)}
      />
      <Action
        label="Remove"
        title={`Remove the role ${roleid}`}
        kind="danger"
        needs={MODIFY}
        request={() => requestTo('DELETE access/roles/{roleid}', { roleid })}
        cli={() => pveum('role delete', [roleid])}
      >
        <p>Every user, group and token that has this role loses it.</p>
      </Action>
    </>
  );
}

export default function Roles(): VNode {
  const add = (
    <Action
      label="Add role"
      confirm="Add"
      kind="primary"
      wide
      needs={MODIFY}
      fields={[{ name: 'roleid', label: 'Name', required: true }, PRIVILEGES]}
      request={(params) => requestTo('POST access/roles', params)}
      cli={({ roleid, privs }) => pveum('role add', [roleid], { privs })}
    />
  );
  return (
    <Section title="Roles" actions={add}>
      <Loaded query={useQuery<Role[]>('access/roles')}>
        {(roles) => (
          <Table
            label="Roles"
            rows={[...roles].sort((a, b) => a.special - b.special || a.roleid.localeCompare(b.roleid))}
            columns={COLUMNS}
            id={({ roleid }) => roleid}
            filter
            actions={roles.some(({ special }) => !special) ? actions : undefined}
          />
        )}
      </Loaded>
      <Command text={pveum('role list')} />
    </Section>
  );
}

import type { VNode } from 'preact';
import type { Params } from '../../api/http';
import { useQuery } from '../../api/query';
import { isGuest, useResources, type Resource } from '../../api/resources';
import { ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo, type ItemOf } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { filled, optionsFrom, type Field, type OptionSource, type Values } from '../../ui/fields';
import { yesNo } from '../../ui/format';
import { pveum, USERS, type User } from './accounts';
import { anyOf, toChangeAcl } from './needs';

type AclEntry = ItemOf<'GET access/acl'> & { type: 'user' | 'group' | 'token' };

const TYPES = { user: 'User', group: 'Group', token: 'API token' };
const AREAS = ['/', '/access', '/access/groups', '/access/realm', '/nodes', '/pool', '/storage', '/vms'];

const SUBJECTS: Record<AclEntry['type'], OptionSource> = {
  user: optionsFrom(USERS, (users: User[]) => users.map(({ userid }) => userid)),
  group: optionsFrom('access/groups', (groups: { groupid: string }[]) => groups.map(({ groupid }) => groupid)),
  token: optionsFrom(USERS, (users: User[]) =>
    users.flatMap(({ userid, tokens = [] }) => tokens.map(({ tokenid }) => `${userid}!${tokenid}`)),
  ),
};

const COLUMNS: Column<AclEntry>[] = [
  { title: 'Path', value: (entry) => entry.path },
  { title: 'Granted to', value: (entry) => entry.ugid },
  { title: 'Type', value: (entry) => TYPES[entry.type] },
  { title: 'Role', value: (entry) => entry.roleid },
  { title: 'Propagates', value: (entry) => yesNo(entry.propagate) },
];

function aclPath(resource: Resource): string {
  if (isGuest(resource)) {
    return `/vms/${resource.vmid}`;
  }
  if (resource.type === 'storage') {
    return `/storage/${resource.storage}`;
  }
  return resource.type === 'pool' ? `/pool/${resource.pool}` : `/nodes/${resource.node}`;
}

function AddEntry(): VNode {
  const paths = [...new Set([...AREAS, ...(useResources().data ?? []).map(aclPath)])];
  const fields: Field[] = [
    { name: 'path', label: 'Path', type: 'text', required: true, options: paths, placeholder: '/vms/100' },
    {
      name: 'type',
      label: 'Grant to',
      required: true,
      options: Object.entries(TYPES).map(([value, label]) => ({ value, label })),
    },
    ...Object.entries(SUBJECTS).map(([type, options]): Field => ({
      name: `${type}s`,
      label: TYPES[type as AclEntry['type']],
      required: true,
      options,
      when: (values) => values.type === type,
    })),
    {
      name: 'roles',
      label: 'Role',
      required: true,
      options: optionsFrom('access/roles', (roles: { roleid: string }[]) => roles.map(({ roleid }) => roleid).sort()),
    },
    { name: 'propagate', label: 'Propagate', type: 'checkbox', help: 'The role also applies to the paths below.' },
  ];
  const params = (values: Values): Params => filled({ ...values, type: '' });
  return (
    <Action
      label="Add permission"
      confirm="Add"
      kind="primary"
      needs={anyOf(ROOT_EQUIVALENT, ...paths.map(toChangeAcl))}
      fields={fields}
      initial={{ type: 'user', propagate: '1' }}
      request={(values) => requestTo('PUT access/acl', params(values))}
      cli={(values) => pveum('acl modify', [values.path || 'PATH'], params({ ...values, path: '' }))}
    />
  );
}

function actions({ path, type, ugid, roleid, propagate }: AclEntry): VNode {
  const params = { [`${type}s`]: ugid, roles: roleid, propagate };
  return (
    <Action
      label="Remove"
      title={`Remove ${roleid} on ${path} from ${ugid}`}
      kind="danger"
      needs={toChangeAcl(path)}
      request={() => requestTo('PUT access/acl', { ...params, path, delete: 1 })}
      cli={() => pveum('acl delete', [path], params)}
    />
  );
}

export default function Permissions(): VNode {
  return (
    <Section title="Permissions" actions={<AddEntry />}>
      <Loaded query={useQuery<AclEntry[]>('access/acl')}>
        {(entries) => (
          <Table
            label="ACL entries"
            rows={entries}
            columns={COLUMNS}
            id={(entry) => Object.values(entry).join(' ')}
            empty="No role is granted. Only root@pam has privileges."
            filter
            actions={actions}
          />
        )}
      </Loaded>
      <Command text={pveum('acl list')} />
    </Section>
  );
}

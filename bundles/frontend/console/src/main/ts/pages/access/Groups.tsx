import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import type { Need } from '../../api/rights';
import { requestTo, type ItemOf } from '../../api/routes';
import { DATACENTER, link } from '../../frame/links';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { filled } from '../../ui/fields';
import { COMMENT, pveum, words } from './accounts';

type Group = ItemOf<'GET access/groups'>;

const ALLOCATE: Need = ['Group.Allocate', '/access/groups'];

const COLUMNS: Column<Group>[] = [
  { title: 'Group', value: (group) => group.groupid },
  {
    title: 'Members',
    wrap: true,
    value: (group) => group.users,
    cell: (group) =>
      words(group.users).map((user, index) => [
        index > 0 && ', ',
        <a key={user} href={link(DATACENTER, 'users', { user })}>
          {user}
        </a>,
      ]),
  },
  { title: 'Comment', wrap: true, value: (group) => group.comment },
];

function actions({ groupid, comment = '' }: Group): VNode {
  return (
    <>
      <Action
        label="Edit"
        title={`Edit the group ${groupid}`}
        confirm="Save"
        needs={ALLOCATE}
        fields={[COMMENT]}
        initial={{ comment }}
        request={(params) => requestTo('PUT access/groups/{groupid}', { ...params, groupid })}
        cli={(values) => pveum('group modify', [groupid], values)}
      >
        <p>To change the members, edit each user.</p>
      </Action>
      <Action
        label="Remove"
        title={`Remove the group ${groupid}`}
        kind="danger"
        needs={ALLOCATE}
        request={() => requestTo('DELETE access/groups/{groupid}', { groupid })}
        cli={() => pveum('group delete', [groupid])}
      >
        <p>The members lose the roles that are granted to this group. Their accounts remain.</p>
      </Action>
    </>
  );
}

export default function Groups(): VNode {
  const add = (
    <Action
      label="Add group"
      confirm="Add"
      kind="primary"
      needs={ALLOCATE}
      fields={[{ name: 'groupid', label: 'Name', required: true }, COMMENT]}
      request={(values) => requestTo('POST access/groups', filled(values))}
      cli={({ groupid, ...options }) => pveum('group add', [groupid], filled(options))}
    />
  );
  return (
    <Section title="Groups" actions={add}>
      <Loaded query={useQuery<Group[]>('access/groups')}>
        {(groups) => (
          <Table
            label="Groups"
            rows={groups}
            columns={COLUMNS}
            id={(one) => one.groupid}
            empty="No groups."
            filter
            actions={actions}
          />
        )}
      </Loaded>
      <Command text={pveum('group list')} />
    </Section>
  );
}

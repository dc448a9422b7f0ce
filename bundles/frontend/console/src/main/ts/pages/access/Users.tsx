import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { here, parameter } from '../../frame/router';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { UserDetails } from './Account';
import { AddUser, ChangePassword, EditUser, RemoveUser } from './UserActions';
import { expiryDate, factorName, fullName, lockOf, pveum, stateOf, USERS, words, type Enrollment, type User } from './accounts';

function UserList(): VNode {
  const query = useQuery<User[]>(USERS);
  const enrollments = new Map(useQuery<Enrollment[]>('access/tfa').data?.map((one) => [one.userid, one]));
  const now = Date.now() / 1000;
  const factors = ({ userid }: User) => {
    const lock = lockOf(enrollments.get(userid), now);
    const enabled = enrollments.get(userid)?.entries.filter(({ enable }) => enable);
    return lock ? <Status tone="bad">{lock}</Status> : [...new Set(enabled?.map(factorName))].join(', ');
  };
  const columns: Column<User>[] = [
    { title: 'User', value: (one) => one.userid, cell: ({ userid }) => <a href={here({ user: userid })}>{userid}</a> },
    { title: 'Name', value: fullName },
    {
      title: 'State',
      value: (one) => stateOf(one, now).text,
      cell: (one) => <Status tone={stateOf(one, now).tone}>{stateOf(one, now).text}</Status>,
    },
    { title: 'Expires', value: (one) => expiryDate(one.expire) || 'Never' },
    { title: 'Groups', value: (one) => words(one.groups).join(', ') },
    { title: 'Second factors', cell: factors },
    { title: 'Comment', wrap: true, value: (one) => one.comment },
  ];
  const actions = (account: User) => (
    <>
      <EditUser account={account} />
      <ChangePassword account={account} label="Password" />
      <RemoveUser account={account} />
    </>
  );
  return (
    <Section title="Users" actions={<AddUser />}>
      <Loaded query={query}>
        {(users) => (
          <Table
            label="Users"
            rows={users}
            columns={columns}
            id={(one) => one.userid}
            filter={(one) => one.email ?? ''}
            actions={actions}
          />
        )}
      </Loaded>
      <Command text={pveum('user list')} />
    </Section>
  );
}

export default function Users(): VNode {
  const userid = parameter('user');
  return userid ? (
    <>
      <p>
        <a href={here()}>All users</a>
      </p>
      <UserDetails userid={userid} />
    </>
  ) : (
    <UserList />
  );
}

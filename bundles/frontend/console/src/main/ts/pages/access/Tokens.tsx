import type { VNode } from 'preact';
import { pvesh } from '../../api/commands';
import { useQuery } from '../../api/query';
import { denial, ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo, type Reply } from '../../api/routes';
import { user } from '../../api/session';
import { Action } from '../../ui/Action';
import { Command, Copy } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import type { Field, Values } from '../../ui/fields';
import { yesNo } from '../../ui/format';
import { COMMENT, edited, EXPIRY, expiryDate, isSet, pveum, stateOf, USERS, type State, type Token, type User } from './accounts';
import { toManageCredentials } from './needs';

interface Row extends Token {
  id: string;
  owner: User;
  state: State;
}

const SETTINGS: Field[] = [
  {
    name: 'privsep',
    label: 'Separate privileges',
    type: 'checkbox',
    help: 'The token has only the roles that are granted to it, within those of its user. Otherwise it has all privileges of the user.',
  },
  {
    name: 'root-access',
    label: 'Root access',
    type: 'checkbox',
    help: 'Lets the token read priv/, open shells and run programs as root, if its privileges allow that.',
    when: () => !denial(ROOT_EQUIVALENT),
  },
  EXPIRY,
  COMMENT,
];

const hasRootAccess = (token: object) => 'root-access' in token && Boolean(token['root-access']);

const COLUMNS: Column<Row>[] = [
  { title: 'Token', value: (row) => row.id },
  { title: 'State', value: ({ state }) => state.text, cell: ({ state }) => <Status tone={state.tone}>{state.text}</Status> },
  { title: 'Privileges', value: (row) => (isSet(row.privsep) ? 'Separate' : 'Those of the user') },
  { title: 'Root access', value: (row) => yesNo(hasRootAccess(row)) },
  { title: 'Expires', value: (row) => expiryDate(row.expire) || 'Never' },
  { title: 'Comment', wrap: true, value: (row) => row.comment },
];

function rowsOf(owner: User): Row[] {
  const now = Date.now() / 1000;
  const { tone, text } = stateOf(owner, now);
  return (owner.tokens ?? []).map((token) => ({
    ...token,
    owner,
    id: `${owner.userid}!${token.tokenid}`,
    state: tone === 'good' ? stateOf(token, now) : { tone, text: `User ${text.toLowerCase()}` },
  }));
}

function AddToken({ users }: { users: User[] }): VNode {
  const owners = users.filter((one) => !denial(toManageCredentials(one))).map(({ userid }) => userid);
  const only = users.length === 1 ? users[0] : undefined;
  const params = (values: Values) => edited({ 'root-access': '0' }, { ...values, userid: '', tokenid: '' });
  return (
    <Action<Reply<'POST access/users/{userid}/token/{tokenid}'>>
      label="Add token"
      title={only ? `Add an API token for ${only.userid}` : 'Add an API token'}
      confirm="Add"
      needs={only && toManageCredentials(only)}
      fields={[
        { name: 'userid', label: 'User', required: true, options: owners, disabled: only !== undefined },
        {
          name: 'tokenid',
          label: 'Token name',
          required: true,
          check: (name) =>
            /^[a-z][\w.-]{1,63}$/i.test(name)
              ? ''
              : 'Enter a letter, then 1 to 63 letters, digits, dots, hyphens or underscores.',
        },
        ...SETTINGS,
      ]}
      initial={{ userid: only?.userid ?? user.value, privsep: '1' }}
      request={(values) =>
        requestTo('POST access/users/{userid}/token/{tokenid}', {
          ...params(values),
          userid: values.userid ?? '',
          tokenid: values.tokenid ?? '',
        })
      }
      cli={(values) => pveum('user token add', [values.userid, values.tokenid], params(values))}
      result={({ 'full-tokenid': id, value }, { privsep }) => (
        <>
          <Notice tone="warn">Store the secret now. It is not shown again.</Notice>
          <Copy label="Token ID" text={id} />
          <Copy label="Secret" text={value} />
          <Copy label="HTTP header" text={`Authorization: PVEAPIToken=${id}=${value}`} />
          {privsep === '1' && <p>The token has no privileges until it is granted a role on the page Permissions.</p>}
        </>
      )}
    />
  );
}

function actions({ id, owner, tokenid, privsep, expire, comment = '', ...token }: Row): VNode {
  const initial = {
    privsep: isSet(privsep) ? '1' : '0',
    expire: expiryDate(expire),
    comment,
    'root-access': hasRootAccess(token) ? '1' : '0',
  };
  return (
    <>
      <Action
        label="Edit"
        title={`Edit ${id}`}
        confirm="Save"
        needs={toManageCredentials(owner)}
        fields={SETTINGS}
        initial={initial}
        request={(values) =>
          requestTo('PUT access/users/{userid}/token/{tokenid}', { ...edited(initial, values), userid: owner.userid, tokenid })
        }
        cli={(values) => pveum('user token modify', [owner.userid, tokenid], edited(initial, values))}
      />
      <Action
        label="Remove"
        title={`Remove ${id}`}
        kind="danger"
        needs={toManageCredentials(owner)}
        request={() => requestTo('DELETE access/users/{userid}/token/{tokenid}', { userid: owner.userid, tokenid })}
        cli={() => pveum('user token delete', [owner.userid, tokenid])}
      >
        <p>Programs that use this token lose access at once.</p>
      </Action>
    </>
  );
}

/** The API tokens of some users. */
export function TokenSection({ users }: { users: User[] }): VNode {
  const single = users.length === 1;
  return (
    <Section title="API tokens" actions={<AddToken users={users} />}>
      <Table
        label="API tokens"
        rows={users.flatMap(rowsOf)}
        columns={COLUMNS}
        id={({ id }) => id}
        empty="No API token exists."
        filter={!single}
        actions={actions}
      />
      <Command
        text={
          single
            ? pveum('user token list', [users[0]?.userid])
            : pvesh({ method: 'GET', path: 'access/users', params: { full: 1 } })
        }
      />
    </Section>
  );
}

export default function Tokens(): VNode {
  return <Loaded query={useQuery<User[]>(USERS)}>{(users) => <TokenSection users={users} />}</Loaded>;
}

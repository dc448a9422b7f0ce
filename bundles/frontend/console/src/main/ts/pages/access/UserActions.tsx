import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { denial, type Need } from '../../api/rights';
import { requestTo, type Reply } from '../../api/routes';
import { user } from '../../api/session';
import { Action } from '../../ui/Action';
import { Notice } from '../../ui/Status';
import { optionsFrom, valuesOf, type Field, type Values } from '../../ui/fields';
import { COMMENT, edited, EXPIRY, expiryDate, isSet, pveum, realmOf, type User } from './accounts';
import { anyOf, ownPassword, toAllocate, toManage, toManageGroups } from './needs';

const groupNames = (groups: { groupid: string }[]) => groups.map(({ groupid }) => groupid);

const PROFILE: Field[] = [
  { name: 'groups', label: 'Groups', type: 'multi', options: optionsFrom('access/groups', groupNames) },
  { name: 'firstname', label: 'First name' },
  { name: 'lastname', label: 'Last name' },
  { name: 'email', label: 'Email' },
  COMMENT,
  EXPIRY,
  { name: 'enable', label: 'Enabled', type: 'checkbox' },
];

const REPETITION: Field = {
  name: 'repetition',
  label: 'Repeat password',
  type: 'password',
  required: true,
  check: (value, { password }) => (value === password ? '' : 'The passwords differ.'),
};

/** The cluster stores passwords only for these realms. */
const storesPasswords = (realm = '') => realm === 'pve' || realm === 'pam';

export function AddUser(): VNode {
  const realms = (useQuery<Reply<'GET access/domains'>>('access/domains', { seconds: 0 }).data ?? []).map(({ realm }) => realm);
  const groups = groupNames(useQuery<Reply<'GET access/groups'>>('access/groups', { seconds: 0 }).data ?? []);
  const allocate = (realm: string): Need => ['Realm.AllocateUser', `/access/realm/${realm}`];
  const manage = toManageGroups(groups);
  const fields: Field[] = [
    { name: 'userid', label: 'User name', required: true, help: 'Without the realm.' },
    { name: 'realm', label: 'Realm', required: true, options: realms },
    {
      name: 'password',
      label: 'Password',
      type: 'password',
      help: 'Leave it empty for a user that needs only API tokens.',
      when: ({ realm }) => realm === 'pve',
    },
    { ...REPETITION, when: ({ realm, password }) => realm === 'pve' && password !== '' },
    ...PROFILE,
  ];
  const idOf = ({ userid, realm }: Values) => (userid?.endsWith(`@${realm}`) ? userid : `${userid || 'NAME'}@${realm}`);
  const profile = (values: Values) => edited({ enable: '1' }, { ...values, userid: '', realm: '', password: '', repetition: '' });
  return (
    <Action
      label="Add user"
      confirm="Add"
      kind="primary"
      needs={denial(manage) ? manage : anyOf(allocate('pve'), ...realms.map(allocate))}
      fields={fields}
      initial={{ realm: 'pve', enable: '1' }}
      request={(values) =>
        requestTo('POST access/users', { ...profile(values), userid: idOf(values), password: values.password || undefined })
      }
      cli={(values) => pveum('user add', [idOf(values)], profile(values)) + (values.password ? ' --password' : '')}
    />
  );
}

export function EditUser({ account }: { account: User }): VNode {
  const { userid } = account;
  const initial = { ...valuesOf(account), expire: expiryDate(account.expire), enable: isSet(account.enable) ? '1' : '0' };
  // The administrator of a single group must name that group in each request.
  const params = (values: Values) => ({
    ...edited(initial, values),
    ...(denial(toManageGroups([])) && { groups: values.groups }),
  });
  return (
    <Action
      label="Edit"
      title={`Edit ${userid}`}
      confirm="Save"
      needs={toManage(account)}
      fields={PROFILE}
      initial={initial}
      request={(values) => requestTo('PUT access/users/{userid}', { ...params(values), userid })}
      cli={(values) => pveum('user modify', [userid], params(values))}
    >
      {({ enable }) =>
        enable === '0' && (
          <Notice tone={userid === user.value ? 'warn' : 'info'}>
            {userid === user.value
              ? 'This is your own account. Disabling it ends your session and blocks your API tokens.'
              : 'A disabled user cannot log in. Its sessions and API tokens stop working at once.'}
          </Notice>
        )
      }
    </Action>
  );
}

export function ChangePassword({ account, label }: { account: User; label: string }): VNode {
  const { userid } = account;
  const realm = realmOf(userid);
  return (
    <Action
      label={label}
      title={`Change the password of ${userid}`}
      confirm="Save"
      needs={userid === user.value ? undefined : realm === 'pam' ? 'root' : toAllocate(account)}
      unavailable={!storesPasswords(realm) && `Change this password in the directory of the realm ${realm}.`}
      fields={[
        ...ownPassword('confirmation-password'),
        { name: 'password', label: 'New password', type: 'password', required: true },
        REPETITION,
      ]}
      request={(values) => ({ method: 'PUT', path: 'access/password', params: { ...values, userid, repetition: undefined } })}
      cli={() => pveum('passwd', [userid])}
    >
      {realm === 'pam' && (
        <p>The cluster stores this password and uses it on all nodes. The machines' passwords do not change.</p>
      )}
    </Action>
  );
}

export function RemoveUser({ account }: { account: User }): VNode {
  const { userid } = account;
  return (
    <Action
      label="Remove"
      title={`Remove ${userid}`}
      kind="danger"
      needs={toAllocate(account)}
      unavailable={userid === 'root@pam' && 'root@pam cannot be removed.'}
      request={() => requestTo('DELETE access/users/{userid}', { userid })}
      cli={() => pveum('user delete', [userid])}
    >
      <p>The user's password, API tokens, second factors and permissions are deleted too.</p>
      {userid === user.value && <Notice tone="warn">This is your own account.</Notice>}
    </Action>
  );
}

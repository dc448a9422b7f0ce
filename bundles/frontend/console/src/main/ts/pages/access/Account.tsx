import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { denial } from '../../api/rights';
import { user } from '../../api/session';
import { Facts, Loaded, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { EffectivePrivileges } from './EffectivePrivileges';
import { Factors } from './Factors';
import { TokenSection } from './Tokens';
import { ChangePassword, EditUser } from './UserActions';
import { expiryDate, fullName, stateOf, USERS, words, type User } from './accounts';
import { toManageCredentials } from './needs';

function Sections({ account }: { account: User }): VNode {
  const { tone, text } = stateOf(account, Date.now() / 1000);
  const actions = (
    <>
      <EditUser account={account} />
      <ChangePassword account={account} label="Change password" />
    </>
  );
  return (
    <>
      <Section title={account.userid} actions={actions}>
        <Facts
          items={{
            State: <Status tone={tone}>{text}</Status>,
            Name: fullName(account),
            Email: account.email,
            Groups: words(account.groups).join(', ') || 'None',
            Expires: expiryDate(account.expire) || 'Never',
            Comment: account.comment,
          }}
        />
      </Section>
      {!denial(toManageCredentials(account)) && <Factors account={account} />}
      <TokenSection users={[account]} />
      {(account.userid === user.value || !denial(['Sys.Audit', '/access'])) && (
        <Section title="Effective privileges">
          <EffectivePrivileges id={account.userid} />
        </Section>
      )}
    </>
  );
}

/** A user's profile, second factors, tokens and privileges. */
export function UserDetails({ userid }: { userid: string }): VNode {
  return (
    <Loaded query={useQuery<User[]>(USERS)}>
      {(users) => {
        const account = users.find((one) => one.userid === userid);
        return account ? (
          <Sections account={account} />
        ) : (
          <Notice tone="warn">The user {userid} does not exist, or you have no privilege to see it.</Notice>
        );
      }}
    </Loaded>
  );
}

export default function Account(): VNode {
  return <UserDetails userid={user.value} />;
}

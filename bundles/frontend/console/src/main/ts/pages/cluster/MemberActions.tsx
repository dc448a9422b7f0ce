import type { VNode } from 'preact';
import { command } from '../../api/commands';
import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import { isGuest, useResources } from '../../api/resources';
import { requestTo, type Reply } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Copy } from '../../ui/Copy';
import { Facts, Loaded } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import { TaskLog } from '../../ui/TaskLog';
import type { Field, Values } from '../../ui/fields';
import { count, sentence, time } from '../../ui/format';
import { Restart } from './Restart';
import { formatJoinInformation } from './joining';

type Token = Reply<'POST cluster/config/token'>;
type Impact = Reply<'GET cluster/config/nodes/{node}/impact'>;

const LEAVE_FLAGS = ['dry-run', 'keep-guests', 'force'];

function confirmation(node: string): Field {
  return {
    name: 'confirmation',
    label: 'Node name',
    required: true,
    help: `Enter ${node} to confirm.`,
    check: (value) => (value === node ? '' : 'This is not the name of the node.'),
  };
}

function IssuedToken({ token }: { token: Token }): VNode {
  return (
    <>
      <p>
        On the new node, select "Join cluster" and paste this text. In a shell there, run it with an option such as --link0 for
        each link.
      </p>
      <Copy label="Join information" text={formatJoinInformation(token)} />
      <Facts
        items={{
          'Valid until': time(token.expires),
          ...Object.fromEntries(
            token.links.map(({ link, address }) => [`Link ${link}`, `The new node needs an address that reaches ${address}.`]),
          ),
        }}
      />
      <Notice tone="warn">
        The text admits one node, which receives the cluster's keys. Keep it secret. It is not shown again.
      </Notice>
    </>
  );
}

export function CreateJoinInformation({ quorate }: { quorate: boolean }): VNode {
  return (
    <Action<Token>
      label="Join information"
      confirm="Create token"
      kind="primary"
      needs="root"
      unavailable={!quorate && 'A node can join only while the cluster is quorate.'}
      fields={[{ name: 'minutes', label: 'Valid for (minutes)', type: 'number', required: true }]}
      initial={{ minutes: '60' }}
      request={(params) => requestTo('POST cluster/config/token', params)}
      cli={(params) => command(['pvecm', 'token'], params)}
      result={(token) => <IssuedToken token={token} />}
    >
      <p>Creates a one-time token with which one node can join this cluster, without a password.</p>
    </Action>
  );
}

function RemovalImpact({ node }: { node: string }): VNode {
  const query = useQuery<Impact>(route`cluster/config/nodes/${node}/impact`, { seconds: 3 });
  const guests = (useResources().data ?? []).filter((one) => isGuest(one) && one.node === node).length;
  return (
    <>
      <Loaded query={query}>
        {({ dangerous, lines, refusal }) =>
          refusal ? (
            <Notice tone="bad">The cluster would refuse this: {sentence(refusal)}</Notice>
          ) : (
            <Notice tone={dangerous ? 'bad' : lines.length > 0 ? 'warn' : 'good'}>
              {lines.join(' ') || 'The remaining nodes keep the quorum.'}
            </Notice>
          )
        }
      </Loaded>
      {guests > 0 && (
        <Notice tone="warn">
          {node} owns {count(guests, 'guest')}. Migrate its guests first; the cluster cannot manage them afterwards.
        </Notice>
      )}
    </>
  );
}

export function RemoveNode({ node }: { node: string }): VNode {
  return (
    <Action
      label="Remove"
      title={`Remove ${node} from the cluster`}
      kind="danger"
      needs="root"
      fields={[confirmation(node)]}
      request={() => requestTo('DELETE cluster/config/nodes/{node}', { node })}
      cli={() => command(['pvecm', 'delnode', node])}
    >
      <p>
        The removal is permanent. If {node} is running, Quorate exits there. To keep using the machine, open its own console and
        select "Leave cluster" instead.
      </p>
      <RemovalImpact node={node} />
    </Action>
  );
}

export function LeaveCluster({ node }: { node: string }): VNode {
  const flags = (values: Values) => LEAVE_FLAGS.filter((flag) => values[flag] === '1');
  return (
    <Action<string>
      label="Leave cluster"
      title={`Leave the cluster with ${node}`}
      confirm="Continue"
      kind="danger"
      needs="root"
      fields={[
        { name: 'dry-run', label: 'Check only', type: 'checkbox', help: 'Run the checks, and change nothing.' },
        { name: 'keep-guests', label: 'Keep guests', type: 'checkbox', help: "Take this node's guests along." },
        {
          name: 'force',
          label: 'Force',
          type: 'checkbox',
          help: 'Leave even if the cluster is unreachable. Then remove the node there.',
        },
        { ...confirmation(node), when: (values) => values['dry-run'] !== '1' },
      ]}
      request={(values) => ({
        method: 'POST',
        path: 'cluster/config/leave',
        params: Object.fromEntries(flags(values).map((flag) => [flag, 1])),
      })}
      cli={(values) => command(['pvecm', 'leave', ...flags(values).map((flag) => `--${flag}`)])}
      result={(upid, values) =>
        values['dry-run'] === '1' ? (
          <TaskLog upid={upid} />
        ) : (
          <Restart upid={upid}>Log in again. Users and passwords stay the same.</Restart>
        )
      }
    >
      <p>
        {node} restarts as a standalone node with a new certificate, and you must log in again. It keeps a copy of the users and
        storage definitions. The node stays if it runs HA services, or if the others would lose the quorum.
      </p>
      <Notice tone="warn">Separate shared storage first: two clusters must not use the same storage.</Notice>
    </Action>
  );
}

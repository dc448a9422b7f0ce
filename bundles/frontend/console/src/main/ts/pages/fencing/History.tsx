import type { VNode } from 'preact';
import { shellCommand } from '../../api/commands';
import { useQuery, type Query } from '../../api/query';
import { ROOT_EQUIVALENT } from '../../api/rights';
import { requestTo, type ItemOf, type Reply } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Facts, Loaded, Section } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { count, duration, list, time } from '../../ui/format';

type Proof = ItemOf<'GET cluster/fence/history'>;
export type Limit = Reply<'GET cluster/fence/limit'>;

const COLUMNS: Column<Proof>[] = [
  { title: 'Time', value: (proof) => time(proof.time) },
  { title: 'Node', value: ({ node }) => node },
  { title: 'Action', value: ({ action }) => action },
  { title: 'Confirmed by', value: ({ evidence, devices }) => (devices.length > 0 ? `${list(devices)} (${evidence})` : evidence) },
  { title: 'From', value: ({ by }) => by },
  { title: 'User', value: ({ user }) => user },
];

export function History(): VNode {
  const query = useQuery<Proof[]>('cluster/fence/history');
  return (
    <Section title="Last action on each node">
      <Loaded query={query}>
        {(proofs) => (
          <Table label="Fence history" rows={proofs} columns={COLUMNS} id={({ node }) => node} empty="No node has been fenced." />
        )}
      </Loaded>
    </Section>
  );
}

export function LimitSection({ query }: { query: Query<Limit> }): VNode {
  const resume = query.data && query.data.count > 0 && (
    <Action
      label="Resume"
      title="Resume fencing"
      kind={query.data.refusal ? 'primary' : undefined}
      needs={ROOT_EQUIVALENT}
      unavailable={query.data.recent.length === 0 && 'No action counts towards the limit.'}
      request={() => requestTo('POST cluster/fence/limit/resume', {})}
      cli={() => shellCommand('fence:resume')}
    >
      <p>
        This clears the count of recent actions, and HA retries a refused fence within 30 s. Find out first why nodes keep
        failing.
      </p>
    </Action>
  );
  return (
    <Section title="Limit" actions={resume}>
      <Loaded query={query}>
        {(limit) =>
          limit.count === 0 ? (
            <p class="quiet">
              Fence actions are not limited. To limit them, set <code>limit.count</code> of <code>org.quorate.fence</code> on
              every node.
            </p>
          ) : (
            <Facts
              items={{
                Limit: `${count(limit.count, 'action')} in ${duration(limit.window)}`,
                Counted:
                  limit.recent
                    .map((action) => `${action.node} at ${time(action.time)}${action.confirmed ? '' : ' (not confirmed)'}`)
                    .join(', ') || 'None',
              }}
            />
          )
        }
      </Loaded>
    </Section>
  );
}

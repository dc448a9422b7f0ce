import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import type { Need } from '../../api/rights';
import { requestTo, type ItemOf } from '../../api/routes';
import { here, parameter } from '../../frame/router';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { filled } from '../../ui/fields';
import { PoolMembers } from './PoolMembers';
import { COMMENT, pveum } from './accounts';
import { anyOf } from './needs';

type Pool = ItemOf<'GET pools'>;

const allocate = ({ poolid }: Pool): Need => ['Pool.Allocate', `/pool/${poolid}`];

const COLUMNS: Column<Pool>[] = [
  { title: 'Pool', value: (pool) => pool.poolid, cell: ({ poolid }) => <a href={here({ pool: poolid })}>{poolid}</a> },
  { title: 'Comment', wrap: true, value: (pool) => pool.comment },
];

function actions(pool: Pool): VNode {
  const { poolid, comment = '' } = pool;
  return (
    <>
      <Action
        label="Edit"
        title={`Edit the pool ${poolid}`}
        confirm="Save"
        needs={allocate(pool)}
        fields={[COMMENT]}
        initial={{ comment }}
        request={(values) => requestTo('PUT pools', { poolid, ...values })}
        cli={(values) => pveum('pool modify', [poolid], values)}
      />
      <Action
        label="Remove"
        title={`Remove the pool ${poolid}`}
        kind="danger"
        needs={allocate(pool)}
        request={() => requestTo('DELETE pools', { poolid })}
        cli={() => pveum('pool delete', [poolid])}
      >
        <p>Only an empty pool can be removed.</p>
      </Action>
    </>
  );
}

function PoolList(): VNode {
  const query = useQuery<Pool[]>('pools');
  const add = (
    <Action
      label="Add pool"
      confirm="Add"
      kind="primary"
      needs={anyOf(['Pool.Allocate', '/pool'], ...(query.data ?? []).map(allocate))}
      fields={[
        { name: 'poolid', label: 'Name', required: true, help: 'Pools nest up to three levels, as in shop/web.' },
        COMMENT,
      ]}
      request={(values) => requestTo('POST pools', filled(values))}
      cli={({ poolid, ...options }) => pveum('pool add', [poolid], filled(options))}
    />
  );
  return (
    <Section title="Pools" actions={add}>
      <p class="quiet">A role on a pool applies to all guests and storages in it. Select a pool to change its members.</p>
      <Loaded query={query}>
        {(pools) => (
          <Table
            label="Pools"
            rows={pools}
            columns={COLUMNS}
            id={(one) => one.poolid}
            empty="No pools."
            filter
            actions={actions}
          />
        )}
      </Loaded>
      <Command text={pveum('pool list')} />
    </Section>
  );
}

export default function Pools(): VNode {
  const poolid = parameter('pool');
  return poolid ? (
    <>
      <p>
        <a href={here()}>All pools</a>
      </p>
      <PoolMembers poolid={poolid} />
    </>
  ) : (
    <PoolList />
  );
}

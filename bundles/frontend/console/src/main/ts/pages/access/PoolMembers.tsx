import type { VNode } from 'preact';
import { pvesh } from '../../api/commands';
import { withQuery, type Params } from '../../api/http';
import { useQuery } from '../../api/query';
import { isGuest, nameOf, TYPE_NAMES, useResources, type GuestResource, type StorageResource } from '../../api/resources';
import type { Need } from '../../api/rights';
import { requestTo } from '../../api/routes';
import { link, subjectOf } from '../../frame/links';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Loaded, Section } from '../../ui/Layout';
import { Table, type Column } from '../../ui/Table';
import { filled, type Field, type Values } from '../../ui/fields';
import { pveum } from './accounts';

type Member = GuestResource | StorageResource;

/** A storage is a member on all nodes. */
const memberName = (member: Member) => (isGuest(member) ? nameOf(member) : member.storage);

const COLUMNS: Column<Member>[] = [
  { title: 'Member', value: memberName, cell: (member) => <a href={link(subjectOf(member))}>{memberName(member)}</a> },
  { title: 'Type', value: (member) => TYPE_NAMES[member.type] },
  { title: 'Node', value: (member) => (isGuest(member) ? member.node : undefined) },
];

export function PoolMembers({ poolid }: { poolid: string }): VNode {
  const query = useQuery<{ members?: Member[] }[]>(withQuery('pools', { poolid }));
  const resources = useResources().data ?? [];
  const needs: Need = ['Pool.Allocate', `/pool/${poolid}`];
  const change = (params: (values: Values) => Params) => ({
    needs,
    request: (values: Values) => requestTo('PUT pools', { poolid, ...params(values) }),
    cli: (values: Values) => pveum('pool modify', [poolid], params(values)),
  });
  const guests: Field[] = [
    {
      name: 'vms',
      label: 'Guest IDs',
      type: 'text',
      required: true,
      help: 'Separate several IDs with commas.',
      options: resources
        .filter(isGuest)
        .flatMap((one) => (one.pool === poolid ? [] : { value: String(one.vmid), label: nameOf(one) })),
    },
    { name: 'allow-move', label: 'Allow move', type: 'checkbox', help: 'Takes the guests out of their current pool.' },
  ];
  const storages = [...new Set(resources.flatMap((one) => (one.type === 'storage' ? one.storage : [])))];
  const add = (
    <>
      <Action label="Add guests" title={`Add guests to ${poolid}`} confirm="Add" fields={guests} {...change(filled)} />
      <Action
        label="Add storage"
        title={`Add a storage to ${poolid}`}
        confirm="Add"
        fields={[{ name: 'storage', label: 'Storage', required: true, options: storages }]}
        {...change(filled)}
      />
    </>
  );
  const remove = (member: Member) => (
    <Action
      label="Remove"
      title={`Remove ${memberName(member)} from ${poolid}`}
      kind="danger"
      {...change(() => ({ ...(isGuest(member) ? { vms: member.vmid } : { storage: member.storage }), delete: 1 }))}
    >
      <p>The roles on the pool no longer apply to this member. No data is deleted.</p>
    </Action>
  );
  return (
    <Section title={`Members of ${poolid}`} actions={add}>
      <Loaded query={query}>
        {([pool]) => (
          <Table
            label="Members"
            rows={pool?.members ?? []}
            columns={COLUMNS}
            id={({ id }) => id}
            empty="The pool is empty."
            actions={remove}
          />
        )}
      </Loaded>
      <Command text={pvesh({ method: 'GET', path: 'pools', params: { poolid } })} />
    </Section>
  );
}

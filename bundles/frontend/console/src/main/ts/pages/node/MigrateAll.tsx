import type { VNode } from 'preact';
import { route } from '../../api/http';
import { isGuest, useOnlineNodes, useResources, type NodeResource } from '../../api/resources';
import { denial } from '../../api/rights';
import { Action } from '../../ui/Action';
import { filled, flag, whole } from '../../ui/fields';
import { count } from '../../ui/format';
import { privilegeOn } from '../guest/guest';

/** Moves all guests off a node. */
export function MigrateAll({ node: { node, status } }: { node: NodeResource }): VNode {
  const targets = useOnlineNodes(node);
  const guests = (useResources().data ?? []).filter(isGuest).filter((guest) => guest.node === node);
  return (
    <Action
      label="Migrate all guests"
      title={`Migrate all guests of ${node}`}
      confirm="Migrate"
      needs={guests.map((guest) => privilegeOn(guest, 'VM.Migrate')).find(denial)}
      unavailable={
        (status !== 'online' && `${node} is offline.`) ||
        (guests.length === 0 && `${node} has no guests.`) ||
        (targets.length === 0 && 'No other node is online.')
      }
      fields={[
        { name: 'target', label: 'Target node', required: true, options: targets },
        whole('max-workers', 'Parallel migrations', 1),
        flag('with-local-disks', 'Copy local disks', true),
      ]}
      initial={{ target: targets[0] ?? '', 'max-workers': '1' }}
      request={(values) => ({ method: 'POST', path: route`nodes/${node}/migrateall`, params: filled(values) })}
    >
      <p>
        {node} has {count(guests.length, 'guest')}. Running VMs migrate live, and running containers restart.
      </p>
      {guests.some(({ hastate }) => hastate) && (
        <p>To keep HA from moving guests back, start the node's maintenance on the HA page.</p>
      )}
    </Action>
  );
}

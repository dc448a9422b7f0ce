import type { ComponentChildren, VNode } from 'preact';
import { useMemo } from 'preact/hooks';
import { belowProxmox } from '../../api/host';
import { useResources } from '../../api/resources';
import { DATACENTER, link } from '../../frame/links';
import { shareOf, Status, Usage } from '../../ui/Status';
import { isBroken, type Connection } from '../cluster/connections';
import type { Explanation } from '../cluster/explanation';
import { totalsOf } from './totals';

interface TileProps {
  title: string;
  page: string;
  value: number;
  of: number;
  unit: string;
  children: ComponentChildren;
}

function Tile({ title, page, value, of, unit, children }: TileProps): VNode {
  return (
    <li>
      <a href={link(DATACENTER, page)}>{title}</a>
      <p>
        <strong>{value.toLocaleString('en')}</strong> of {of.toLocaleString('en')} {unit}
      </p>
      <div class="quiet">{children}</div>
    </li>
  );
}

/** The numbers of the datacenter. Each links to the page with the details. */
export function Tiles({ connections, quorum }: { connections: Connection[]; quorum?: Explanation }): VNode | null {
  const { data } = useResources();
  const totals = useMemo(() => data && totalsOf(data), [data]);
  if (!totals) {
    return null;
  }
  const { nodes, guests, storage } = totals;
  const other = guests.all - guests.running - guests.stopped;
  const broken = connections.filter(isBroken).length;
  const unknown = connections.filter(({ state }) => state === 'unknown').length;
  const lossy = connections.filter(({ state }) => state === 'lossy').length;
  const slow = connections.filter(({ state }) => state === 'slow').length;
  return (
    <ul class="summary-tiles" aria-label="Totals">
      <Tile title="Nodes" page="cluster" value={nodes.online} of={nodes.all} unit="online">
        {nodes.online < nodes.all ? <Status tone="bad">{nodes.all - nodes.online} offline</Status> : 'None offline'}
      </Tile>
      {quorum && quorum.expected > 0 && (
        <Tile title="Votes" page="quorum" value={quorum.present} of={quorum.expected} unit="present">
          {quorum.quorate ? `${quorum.required} needed` : <Status tone="bad">{quorum.required} needed</Status>}
        </Tile>
      )}
      {connections.length > 0 && (
        <Tile title="Connections" page="links" value={connections.length - broken - unknown} of={connections.length} unit="up">
          {broken > 0 ? <Status tone="bad">{broken} down</Status> : 'None down'}
          {lossy > 0 && `, ${lossy} with loss`}
          {slow > 0 && `, ${slow} slow`}
          {unknown > 0 && `, ${unknown} unknown`}
        </Tile>
      )}
      {!belowProxmox && (
        <>
          <Tile title="Guests" page="resources" value={guests.running} of={guests.all} unit="running">
            {guests.stopped.toLocaleString('en')} stopped
            {other > 0 && `, ${other.toLocaleString('en')} paused, halted or unknown`}
          </Tile>
          <Tile title="Storage" page="resources" value={storage.available} of={storage.all} unit="available">
            {storage.size > 0 && <Usage share={shareOf(storage.used, storage.size)} total={storage.size} />}
          </Tile>
        </>
      )}
    </ul>
  );
}

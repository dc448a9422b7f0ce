import type { VNode } from 'preact';
import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import { useNodes } from '../../api/resources';
import { denial } from '../../api/rights';
import type { Reply } from '../../api/routes';
import { Status, type Tone } from '../../ui/Status';
import { count, sentence } from '../../ui/format';

type NodeStatus = Reply<'GET nodes/{node}/firewall/status'>;

const STATES: Record<string, [Tone, string]> = {
  disabled: ['quiet', 'Disabled in the datacenter'],
  'not-enforced': ['warn', 'Not enforced'],
  pending: ['info', 'Applying a change'],
  verifying: ['info', 'Verifying a change'],
  active: ['good', 'Enforcing'],
  reverted: ['bad', 'Reverted to the previous rules'],
  failed: ['bad', 'Failed'],
};

function detailOf({ state, host, guests, reason }: NodeStatus, vmid?: number): VNode | string {
  if (state === 'not-enforced') {
    return (
      <>
        Run <code>quorate settings set org.quorate.firewall enforce true</code> on the node.
      </>
    );
  }
  if (state === 'disabled') {
    return '';
  }
  const filtered =
    vmid === undefined
      ? `The node is ${host ? '' : 'not '}filtered; ${count(guests.length, 'guest')} filtered.`
      : `This guest is ${guests.includes(vmid) ? '' : 'not '}filtered.`;
  return `${sentence(reason ?? '')} ${filtered}`.trim();
}

/** What a node enforces, for itself or for one guest. */
export function Enforcement({ node, vmid }: { node: string; vmid?: number }): VNode {
  const offline = useNodes().some((one) => one.node === node && one.status === 'offline');
  const obstacle = denial(['Sys.Audit', `/nodes/${node}`]) || (offline ? 'The node is offline.' : '');
  const { data, error } = useQuery<NodeStatus>(obstacle ? null : route`nodes/${node}/firewall/status`);
  if (obstacle || error) {
    return <Status tone="quiet">Unknown. {obstacle || sentence(error?.message ?? '')}</Status>;
  }
  if (!data) {
    return <span class="quiet">Loading…</span>;
  }
  const [tone, text] = STATES[data.state] ?? ['warn', data.state];
  return (
    <div>
      <Status tone={tone}>{text}</Status>
      <p class="quiet lines">{detailOf(data, vmid)}</p>
    </div>
  );
}

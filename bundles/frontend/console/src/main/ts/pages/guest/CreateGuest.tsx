import type { VNode } from 'preact';
import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import { useOnlineNodes, useResources } from '../../api/resources';
import { denial, type Need } from '../../api/rights';
import { ActionDialog, Button } from '../../ui/Action';
import { openDialog } from '../../ui/Dialog';
import { flag, type Field } from '../../ui/fields';
import { usePlace } from '../storage/choices';
import { containerParameters, vmParameters } from './creation';
import { bridgesPath, NAME, useIdField, type Bridges } from './fields';
import { containerSteps, vmSteps } from './wizards';

const WIZARDS = {
  qemu: { label: 'Create VM', steps: vmSteps, parameters: vmParameters },
  lxc: { label: 'Create container', steps: containerSteps, parameters: containerParameters },
};

const ALLOCATES: Need = ['VM.Allocate', '/vms'];

/** Returns the pools in which the user may create guests. */
function usePools(): string[] {
  return (useResources().data ?? []).flatMap((one) =>
    one.type === 'pool' && !denial(['VM.Allocate', `/pool/${one.pool}`]) ? [one.pool] : [],
  );
}

function Wizard({ type, node, close }: { type: keyof typeof WIZARDS; node?: string; close: () => void }): VNode {
  const { label, steps, parameters } = WIZARDS[type];
  const nodes = useOnlineNodes();
  const pools = usePools();
  const first = node ?? nodes[0] ?? '';
  const bridges = useQuery<Bridges>(first ? bridgesPath(first) : null, { seconds: 0, events: false }).data ?? [];
  const bridge = bridges.find(({ iface }) => iface === 'vmbr0') ?? bridges[0];
  const all: Record<string, Field[]> = {
    General: [
      { name: 'node', label: 'Node', required: true, options: nodes },
      useIdField('vmid'),
      NAME[type],
      { name: 'pool', label: 'Pool', options: pools, required: Boolean(denial(ALLOCATES)), when: () => pools.length > 0 },
    ],
    ...steps(usePlace()),
    Confirm: [flag('start', 'Start at once')],
  };
  return (
    <ActionDialog
      close={close}
      label={label}
      confirm="Create"
      fields={Object.entries(all).flatMap(([step, fields]) => fields.map((field) => ({ ...field, step })))}
      initial={{ node: first, bridge: bridge?.iface ?? '', ip: 'dhcp' }}
      request={(values) => ({ method: 'POST', path: route`nodes/${values.node ?? ''}/${type}`, params: parameters(values) })}
    />
  );
}

/** The buttons that open the creation wizards. */
export function CreateGuest({ node }: { node?: string }): VNode {
  const needs = usePools().length > 0 ? undefined : ALLOCATES;
  return (
    <>
      {(['qemu', 'lxc'] as const).map((type) => (
        <Button
          key={type}
          label={WIZARDS[type].label}
          needs={needs}
          onClick={() => openDialog((close) => <Wizard type={type} node={node} close={close} />)}
        />
      ))}
    </>
  );
}

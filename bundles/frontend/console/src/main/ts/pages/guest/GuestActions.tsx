import type { VNode } from 'preact';
import { useOnlineNodes, type GuestResource } from '../../api/resources';
import { Action } from '../../ui/Action';
import { filled, type Field, type Values } from '../../ui/fields';
import { Clone, MakeTemplate } from './Clone';
import { guestCommand, pathOf, privilegeOn, titleOf } from './guest';

const POWER = {
  start: { label: 'Start', text: '' },
  resume: { label: 'Resume', text: '' },
  shutdown: { label: 'Shut down', text: 'The guest is asked to shut down in order.' },
  reboot: { label: 'Reboot', text: 'The guest shuts down and starts again, with its pending changes.' },
  stop: { label: 'Stop', text: 'The guest is switched off at once, and loses unsaved data.' },
};

function Power({ guest, verb }: { guest: GuestResource; verb: keyof typeof POWER }): VNode {
  const { label, text } = POWER[verb];
  return (
    <Action
      label={label}
      title={`${label} ${titleOf(guest)}`}
      kind={verb === 'stop' ? 'danger' : undefined}
      needs={privilegeOn(guest, 'VM.PowerMgmt')}
      request={() => ({ method: 'POST', path: `${pathOf(guest)}/status/${verb}` })}
      cli={() => guestCommand(guest, verb)}
    >
      {text && <p>{text}</p>}
    </Action>
  );
}

function Migrate({ guest }: { guest: GuestResource }): VNode {
  const targets = useOnlineNodes(guest.node);
  const runs = guest.status !== 'stopped';
  const isVm = guest.type === 'qemu';
  const fields: Field[] = [
    { name: 'target', label: 'Target node', required: true, options: targets },
    { name: 'with-local-disks', label: 'Copy local disks', type: 'checkbox', when: () => runs && isVm },
  ];
  const options = (values: Values) => ({
    [isVm ? 'online' : 'restart']: runs ? 1 : undefined,
    'with-local-disks': values['with-local-disks'] === '1' ? 1 : undefined,
  });
  return (
    <Action
      label="Migrate"
      title={`Migrate ${titleOf(guest)}`}
      needs={privilegeOn(guest, 'VM.Migrate')}
      unavailable={targets.length === 0 && 'No other node is online.'}
      fields={fields}
      initial={{ target: targets[0] ?? '' }}
      request={(values) => ({
        method: 'POST',
        path: `${pathOf(guest)}/migrate`,
        params: { target: values.target, ...options(values) },
      })}
      cli={(values) => guestCommand(guest, 'migrate', options(values), values.target ?? '')}
    >
      <p>
        {!runs
          ? 'The guest is stopped, and stays stopped.'
          : isVm
            ? 'The VM keeps running during the migration.'
            : 'The container is shut down, and starts on the target node.'}
      </p>
    </Action>
  );
}

function Destroy({ guest }: { guest: GuestResource }): VNode {
  const id = String(guest.vmid);
  const fields: Field[] = [
    {
      name: 'confirmation',
      label: 'Guest ID',
      required: true,
      check: (value) => (value === id ? '' : `Enter ${id} to confirm.`),
    },
    { name: 'purge', label: 'Remove from HA and jobs', type: 'checkbox' },
  ];
  const options = ({ purge }: Values) => filled({ purge: purge === '1' ? '1' : '' });
  return (
    <Action
      label="Destroy"
      title={`Destroy ${titleOf(guest)}`}
      kind="danger"
      needs={privilegeOn(guest, 'VM.Allocate')}
      fields={fields}
      request={(values) => ({ method: 'DELETE', path: pathOf(guest), params: options(values) })}
      cli={(values) => guestCommand(guest, 'destroy', options(values))}
    >
      <p>The guest's configuration and its disks are deleted permanently.</p>
    </Action>
  );
}

/** The buttons beside a guest's title. */
export function GuestActions({ guest }: { guest: GuestResource }): VNode {
  const stopped = guest.status === 'stopped';
  const verbs: (keyof typeof POWER)[] = stopped
    ? ['start']
    : ['paused', 'suspended', 'prelaunch', 'io-error', 'watchdog'].includes(guest.status)
      ? ['resume', 'stop']
      : ['internal-error', 'guest-panicked'].includes(guest.status)
        ? ['stop']
        : ['shutdown', 'reboot', 'stop'];
  return (
    <>
      {!guest.template && verbs.map((verb) => <Power key={verb} guest={guest} verb={verb} />)}
      <Migrate guest={guest} />
      <Clone guest={guest} />
      {stopped && !guest.template && <MakeTemplate guest={guest} />}
      {stopped && <Destroy guest={guest} />}
    </>
  );
}

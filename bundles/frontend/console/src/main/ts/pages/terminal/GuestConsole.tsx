import type { VNode } from 'preact';
import { route } from '../../api/http';
import { useQuery } from '../../api/query';
import type { GuestResource } from '../../api/resources';
import { here, navigate, parameter } from '../../frame/router';
import { guestCommand, pathOf, titleOf } from '../guest/guest';
import { TerminalPanel } from './TerminalPanel';

const SERIAL_PORTS = ['serial0', 'serial1', 'serial2', 'serial3'];

/** A serial port of a VM, or the console of a container. A new session goes to the node that has the guest at that time. */
export default function GuestConsole({ guest }: { guest: GuestResource }): VNode {
  const { node, type, vmid, status } = guest;
  const isVm = type === 'qemu';
  const { data: config } = useQuery<Record<string, unknown>>(isVm ? `${pathOf(guest)}/config` : null, { seconds: 0 });
  const ports = SERIAL_PORTS.filter((port) => config?.[port] === 'socket');
  const serial = isVm ? SERIAL_PORTS.find((port) => port === parameter('serial')) : undefined;
  const choices = ports.length > 1 && (
    <select
      aria-label="Serial port"
      value={serial ?? ports[0]}
      onChange={({ currentTarget: { value } }) => navigate(here({ serial: value === ports[0] ? undefined : value }))}
    >
      {ports.map((port) => (
        <option key={port}>{port}</option>
      ))}
    </select>
  );
  return (
    <TerminalPanel
      title={`${isVm ? 'Serial console' : 'Console'} of ${titleOf(guest)}`}
      name={`guest ${vmid} ${serial ?? ''}`}
      target={{ node, kind: route`${type}/${vmid}`, params: { serial } }}
      unavailable={status === 'stopped' && `The ${isVm ? 'VM' : 'container'} is stopped. Start it, then connect.`}
      cli={isVm ? guestCommand(guest, 'terminal', { iface: serial }) : guestCommand(guest, 'console')}
      choices={choices}
    >
      <p>
        {isVm ? 'The VM must provide a login on its serial port. ' : ''}Earlier output is not shown; press Enter after connecting
        to get a prompt.
      </p>
    </TerminalPanel>
  );
}

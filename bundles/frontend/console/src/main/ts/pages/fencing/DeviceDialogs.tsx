import type { VNode } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { pvesh } from '../../api/commands';
import { route, type ApiRequest } from '../../api/http';
import { useQuery } from '../../api/query';
import { useNodes } from '../../api/resources';
import { requestTo, type Reply } from '../../api/routes';
import { ActionDialog } from '../../ui/Action';
import { Loaded } from '../../ui/Layout';
import { optionsFrom, type Field, type Values } from '../../ui/fields';
import { sentence } from '../../ui/format';
import { PENDING, type Connection, type Device, type Line } from './fence';
import { changedOptions, initialValues, NO_LINE, parameterFields, type Agent, type Place } from './parameters';

export const devicePath = ({ device }: Device): string => PENDING + route`/devices/${device}`;

interface Props {
  title: string;
  close: () => void;
  place: Place;
  /** Default: the value of the field `agent`. */
  agent?: string;
  line?: Line;
  /** The device of a connection. */
  inherited?: Line;
  /** The fields above the parameters. */
  fields?: Field[];
  /** Builds the request, without `options`. */
  request: (values: Values) => ApiRequest;
}

/** Reports a value of the form to the component that owns the dialog. */
function Watch({ value, onChange }: { value: string; onChange: (value: string) => void }): null {
  useEffect(() => onChange(value), [value, onChange]);
  return null;
}

/** A form with the parameters of an agent. */
function ParametersDialog({ title, close, place, line = NO_LINE, inherited, request, ...props }: Props): VNode {
  const [chosen, setChosen] = useState('');
  const agent = props.agent ?? chosen;
  const query = useQuery<Agent[]>(agent ? route`cluster/fence/agents/${agent}` : null, { seconds: 0, events: false });
  const fields = [
    ...(props.fields ?? []),
    ...(query.data || query.error ? parameterFields(query.data ?? [], line, place, inherited) : []),
  ];
  const secrets = fields.filter(({ type }) => type === 'password').map(({ name }) => name);
  const complete = (values: Values, masked?: string[]): ApiRequest => {
    const base = request(values);
    return { ...base, params: { ...base.params, options: changedOptions(line, values, masked) } };
  };
  return (
    <ActionDialog
      label="Stage"
      title={title}
      close={close}
      fields={fields}
      initial={initialValues(line)}
      request={(values) => complete(values)}
      cli={(values) => pvesh(complete(values, secrets))}
    >
      {(values: Values) => (
        <>
          <Watch value={values.agent ?? ''} onChange={setChosen} />
          <p>The change takes effect when you commit it.</p>
          {agent && (
            <Loaded query={query}>{([first]) => <p class="quiet">{sentence(`${agent}: ${first?.description}`)}</p>}</Loaded>
          )}
        </>
      )}
    </ActionDialog>
  );
}

export function AddDevice({ devices, close }: { devices: Device[]; close: () => void }): VNode {
  const fields: Field[] = [
    {
      name: 'device',
      label: 'Name',
      required: true,
      help: 'Devices such as pdu:1 and pdu:2 form one level, and are switched together.',
      check: (name) => (devices.some(({ device }) => device === name) ? 'This name is already in use.' : ''),
    },
    {
      name: 'agent',
      label: 'Agent',
      required: true,
      options: optionsFrom<Reply<'GET cluster/fence/agents'>>('cluster/fence/agents', (all) => all.map(({ agent }) => agent)),
    },
  ];
  return (
    <ParametersDialog
      title="Add a fence device"
      close={close}
      place="device"
      fields={fields}
      request={({ device, agent }) => requestTo('POST cluster/fence/pending/devices', { device, agent })}
    />
  );
}

interface DeviceProps {
  device: Device;
  revision: string;
  close: () => void;
}

export function EditDevice({ device, revision, close }: DeviceProps): VNode {
  return (
    <ParametersDialog
      title={`Edit device ${device.device}`}
      close={close}
      place="device"
      agent={device.agent}
      line={device}
      request={() => ({ method: 'PUT', path: devicePath(device), params: { revision } })}
    />
  );
}

export function AddConnection({ device, close }: Omit<DeviceProps, 'revision'>): VNode {
  const nodes = useNodes().map(({ node }) => node);
  return (
    <ParametersDialog
      title={`Connect ${device.device} to a node`}
      close={close}
      place="connection"
      agent={device.agent}
      inherited={device}
      fields={[{ name: 'target', label: 'Node', required: true, options: nodes }]}
      request={({ target }) => ({ method: 'POST', path: `${devicePath(device)}/connections`, params: { target } })}
    />
  );
}

export function EditConnection({ device, connection, revision, close }: DeviceProps & { connection: Connection }): VNode {
  return (
    <ParametersDialog
      title={`Edit connection ${connection.number} of ${device.device}, to ${connection.node}`}
      close={close}
      place="connection"
      agent={device.agent}
      line={connection}
      inherited={device}
      request={() => ({ method: 'PUT', path: `${devicePath(device)}/connections/${connection.number}`, params: { revision } })}
    />
  );
}

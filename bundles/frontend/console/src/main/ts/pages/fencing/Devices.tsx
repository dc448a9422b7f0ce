import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import { ROOT_EQUIVALENT } from '../../api/rights';
import type { Reply } from '../../api/routes';
import { here, navigate } from '../../frame/router';
import { Action, Button } from '../../ui/Action';
import { openDialog } from '../../ui/Dialog';
import { Loaded, Section } from '../../ui/Layout';
import { Notice } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { sentence } from '../../ui/format';
import { AddConnection, AddDevice, devicePath, EditConnection, EditDevice } from './DeviceDialogs';
import { describeLine, PENDING, type Connection, type Device } from './fence';

type Listing = Reply<'GET cluster/fence/pending/devices'>;

/** A device, or one of its connections. */
interface Row {
  device: Device;
  connection?: Connection;
}

/** The columns cannot be sorted, because the order of the devices is the order in which they are tried. */
const COLUMNS: Column<Row>[] = [
  {
    title: 'Device',
    cell: ({ device, connection }) =>
      connection ? <span class="fence-connection">to {connection.node}</span> : <strong>{device.device}</strong>,
  },
  { title: 'Agent', cell: ({ device, connection }) => !connection && device.agent },
  {
    title: 'Parameters',
    wrap: true,
    cell: ({ device, connection }) => (
      <>
        <code>{describeLine(connection ?? device)}</code>
        {device.connections.length === 0 && <p class="warn">Not connected to a node</p>}
      </>
    ),
  },
];

function Opens({ label, dialog }: { label: string; dialog: (close: () => void) => VNode }): VNode {
  return <Button label={label} needs={ROOT_EQUIVALENT} onClick={() => openDialog(dialog)} />;
}

function RowActions({ device, connection, revision }: Row & { revision: string }): VNode {
  const path = devicePath(device) + (connection ? `/connections/${connection.number}` : '');
  return (
    <>
      <Opens
        label="Edit"
        dialog={(close) =>
          connection ? (
            <EditConnection {...{ device, connection, revision, close }} />
          ) : (
            <EditDevice {...{ device, revision, close }} />
          )
        }
      />
      <Action
        label="Remove"
        title={connection ? `Disconnect ${device.device} from ${connection.node}` : `Remove device ${device.device}`}
        confirm="Stage"
        kind="danger"
        needs={ROOT_EQUIVALENT}
        request={() => ({ method: 'DELETE', path, params: { revision } })}
      >
        <p>{!connection && 'Its connections and stored secrets are removed too. '}The change takes effect when you commit it.</p>
      </Action>
      {!connection && <Opens label="Connect" dialog={(close) => <AddConnection {...{ device, close }} />} />}
    </>
  );
}

/** The devices as they will be after a commit. */
export function Devices({ staged }: { staged: boolean }): VNode {
  const query = useQuery<Listing>(`${PENDING}/devices`);
  const actions = (
    <>
      {query.data?.problem === '' && (
        <Opens label="Add device" dialog={(close) => <AddDevice devices={query.data?.devices ?? []} close={close} />} />
      )}
      <Button label="Edit as text" needs={ROOT_EQUIVALENT} onClick={() => navigate(here({ view: 'text' }))} />
    </>
  );
  return (
    <Section title={staged ? 'Devices, with pending changes' : 'Devices'} actions={actions}>
      <Loaded query={query}>
        {({ devices, revision, problem }) =>
          problem ? (
            <Notice tone="warn">{sentence(problem)}</Notice>
          ) : (
            <Table<Row>
              label="Fence devices"
              rows={devices.flatMap((device) => [
                { device },
                ...device.connections.map((connection) => ({ device, connection })),
              ])}
              columns={COLUMNS}
              id={({ device, connection }) => `${device.device} ${connection?.number}`}
              empty="None. Add a device, such as a BMC or a switched PDU, and connect it to the nodes that it switches."
              actions={(row) => <RowActions {...row} revision={revision} />}
            />
          )
        }
      </Loaded>
    </Section>
  );
}

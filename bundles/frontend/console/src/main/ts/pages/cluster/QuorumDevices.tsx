import type { VNode } from 'preact';
import { useQuery } from '../../api/query';
import type { ElementOf, Reply } from '../../api/routes';
import { Facts, Loaded, Section } from '../../ui/Layout';
import { Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { duration, list, yesNo } from '../../ui/format';

type QDevice = Reply<'GET cluster/config/qdevice'>;
type Slot = ElementOf<Disk['slots']>;
type Disk = Reply<'GET cluster/config/qdisk'>;

const SLOT_COLUMNS: Column<Slot>[] = [
  { title: 'Slot', value: ({ slot }) => slot },
  { title: 'Node', value: ({ node }) => node },
  { title: 'State', value: ({ state }) => state },
  { title: 'Verified', value: ({ verified }) => yesNo(verified) },
  { title: 'Silent for', value: (slot) => slot.silent_ms, cell: (slot) => duration(slot.silent_ms / 1000) },
  { title: 'Heuristics', value: ({ heuristics }) => heuristics },
  { title: 'Partition', value: ({ partition }) => partition.join(', '), wrap: true },
  { title: 'Problem', value: ({ problem }) => problem, wrap: true },
];

/** Shows the QDevice, if the cluster has one. */
export function QDeviceSection(): VNode {
  return (
    <Loaded query={useQuery<QDevice>('cluster/config/qdevice', { seconds: 5 })}>
      {(device) =>
        device.State && (
          <Section title="QDevice">
            <Facts
              items={{
                State: <Status tone={device.State === 'Connected' ? 'good' : 'bad'}>{device.State}</Status>,
                'QNetd server': device['QNetd host'],
                Algorithm: device.Algorithm,
                'Tie breaker': device['Tie-breaker'],
              }}
            />
          </Section>
        )
      }
    </Loaded>
  );
}

/** Shows the quorum disk, if the cluster has one. */
export function QuorumDiskSection(): VNode {
  return (
    <Loaded query={useQuery<Disk>('cluster/config/qdisk', { seconds: 5 })}>
      {({ device, voting, holder = [], state, reason, remedy, refused, slots = [] }) =>
        device !== undefined && (
          <Section title="Quorum disk">
            <Facts
              items={{
                Vote: <Status tone={voting ? 'good' : 'bad'}>{voting ? 'Counts' : 'Does not count'} in this partition</Status>,
                Device: device,
                State: state,
                'Held by': list(holder),
                Reason: reason,
                Refused: refused,
                Remedy: remedy,
              }}
            />
            <Table label="Slots" rows={slots} columns={SLOT_COLUMNS} id={({ slot }) => slot} empty="No slot has been read." />
          </Section>
        )
      }
    </Loaded>
  );
}

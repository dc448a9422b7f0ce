import type { VNode } from 'preact';
import { command } from '../../api/commands';
import { useQuery } from '../../api/query';
import { isGuest, useResources, type GuestResource } from '../../api/resources';
import { requestTo } from '../../api/routes';
import { DATACENTER, link, subjectOf } from '../../frame/links';
import { Action } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Facts, Loaded, Section } from '../../ui/Layout';
import { Notice, Status, type Tone } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { sentence } from '../../ui/format';
import { AddResource, ResourceActions } from './ResourceActions';
import { MANAGES_HA, optionsOf } from './forms';
import {
  isDisarmed,
  overviewOf,
  verdictOf,
  type HaNode,
  type HaResource,
  type Overview,
  type Service,
  type StatusEntry,
} from './status';

const NODE_TONES: Record<string, Tone> = { online: 'good', maintenance: 'info', fence: 'bad' };
const FENCING: Record<string, string> = { device: 'Fence device', watchdog: 'Watchdog', none: 'None' };

/** The filter is offered from this number of resources. */
const MANY = 10;

function Arming({ overview }: { overview: Overview }): VNode {
  return isDisarmed(overview) ? (
    <Action
      label="Arm"
      title="Arm HA"
      kind="primary"
      needs={MANAGES_HA}
      request={() => requestTo('POST cluster/ha/status/arm-ha', {})}
      cli={() => 'ha-manager crm-command arm-ha'}
    >
      <p>HA fences failed nodes and recovers their resources again.</p>
    </Action>
  ) : (
    <Action
      label="Disarm"
      title="Disarm HA"
      needs={MANAGES_HA}
      fields={[
        {
          name: 'resource-mode',
          label: 'Resources',
          required: true,
          options: [
            { value: 'freeze', label: 'Freeze: they stay as they are' },
            { value: 'ignore', label: 'Ignore: you manage guests directly' },
          ],
        },
      ]}
      initial={{ 'resource-mode': 'freeze' }}
      request={(params) => requestTo('POST cluster/ha/status/disarm-ha', params)}
      cli={(values) => command(['ha-manager', 'crm-command', 'disarm-ha', values['resource-mode'] ?? ''])}
    >
      <p>
        No node is fenced and no resource is recovered until you arm HA. Wait until this page shows “disarmed” before you
        interrupt the network.
      </p>
    </Action>
  );
}

function Maintenance({ node, state }: HaNode): VNode {
  const ends = state === 'maintenance';
  const label = ends ? 'End maintenance' : 'Start maintenance';
  return (
    <Action
      label={label}
      title={`${label} of ${node}`}
      needs={MANAGES_HA}
      request={() => requestTo('POST cluster/ha/maintenance', { node, enable: ends ? 0 : 1 })}
      cli={() => command(['ha-manager', 'crm-command', 'node-maintenance', ends ? 'disable' : 'enable', node])}
    >
      <p>
        {ends
          ? 'The resources that left the node move back.'
          : 'All running resources move to other nodes. VMs migrate live; others restart.'}
      </p>
    </Action>
  );
}

function Resources({ overview: { services, nodes } }: { overview: Overview }): VNode {
  const guests = new Map<string, GuestResource>(
    (useResources().data ?? []).filter(isGuest).map((guest) => [`${guest.type === 'qemu' ? 'vm' : 'ct'}:${guest.vmid}`, guest]),
  );
  const describe = ({ sid, config }: Service) =>
    [guests.get(sid)?.name, config && optionsOf(config).agent, config?.group && `group ${config.group}`, config?.comment]
      .filter(Boolean)
      .join(', ');
  const columns: Column<Service>[] = [
    {
      title: 'Resource',
      value: ({ sid }) => sid,
      cell: ({ sid }) => {
        const guest = guests.get(sid);
        return guest ? <a href={link(subjectOf(guest))}>{sid}</a> : sid;
      },
    },
    { title: 'State', value: ({ state }) => state, cell: ({ state, tone }) => <Status tone={tone}>{state}</Status> },
    { title: 'Node', value: ({ node }) => node },
    { title: 'Requested', value: ({ config }) => (config ? (config.state ?? 'started') : 'removed') },
    {
      title: 'Details',
      wrap: true,
      value: (service) => [...service.problems, describe(service)].join(' '),
      cell: (service) => (
        <>
          {describe(service)}
          {service.problems.map((problem) => (
            <p key={problem} class={service.tone === 'bad' ? 'bad' : 'warn'}>
              {problem}
            </p>
          ))}
        </>
      ),
    },
  ];
  return (
    <Section title="Resources" actions={<AddResource services={services} />}>
      <Table
        label="HA resources"
        rows={services}
        columns={columns}
        id={({ sid }) => sid}
        filter={services.length >= MANY}
        empty="Add a guest or a service to have it restarted on another node after a failure."
        actions={(service) => <ResourceActions service={service} nodes={nodes} />}
      />
    </Section>
  );
}

function Nodes({ overview: { nodes, services, quorate } }: { overview: Overview }): VNode {
  const columns: Column<HaNode>[] = [
    { title: 'Node', value: ({ node }) => node, cell: ({ node }) => <a href={link(['node', node])}>{node}</a> },
    {
      title: 'State',
      value: ({ state }) => state,
      cell: ({ state }) => <Status tone={(quorate && NODE_TONES[state]) || 'warn'}>{state}</Status>,
    },
    { title: 'Resources', value: ({ node }) => services.filter((service) => service.node === node).length },
    {
      title: 'Fenced by',
      value: ({ fencing }) => fencing,
      cell: ({ fencing }) => <a href={link(DATACENTER, 'fencing')}>{FENCING[fencing] ?? fencing}</a>,
    },
  ];
  return (
    <Section title="Nodes">
      <Table
        label="HA nodes"
        rows={nodes}
        columns={columns}
        id={({ node }) => node}
        empty="The nodes appear once HA has a resource."
        actions={(node) => <Maintenance {...node} />}
      />
    </Section>
  );
}

function Content({ overview }: { overview: Overview }): VNode {
  const { master, fencing, resourceMode, problem, quorate } = overview;
  const verdict = verdictOf(overview);
  return (
    <>
      <Section title="Status" actions={<Arming overview={overview} />}>
        <Notice tone={verdict.tone}>
          <p>{verdict.text}</p>
          {quorate && problem && <p class="lines">{sentence(problem)}</p>}
        </Notice>
        <Facts items={{ Master: master, Fencing: fencing, 'Resource mode': resourceMode }} />
        <Command text="ha-manager status" />
      </Section>
      <Resources overview={overview} />
      <Nodes overview={overview} />
    </>
  );
}

export default function HaPage(): VNode {
  const status = useQuery<StatusEntry[]>('cluster/ha/status/current', { seconds: 5 });
  const resources = useQuery<HaResource[]>('cluster/ha/resources');
  const data = status.data && resources.data && overviewOf(status.data, resources.data);
  return (
    <Loaded query={{ data, error: status.error ?? resources.error }}>{(overview) => <Content overview={overview} />}</Loaded>
  );
}

import type { VNode } from 'preact';
import { shellCommand } from '../../api/commands';
import { useQuery } from '../../api/query';
import { useNodes } from '../../api/resources';
import { ROOT_EQUIVALENT, type Need } from '../../api/rights';
import { requestTo, type Reply } from '../../api/routes';
import { Action } from '../../ui/Action';
import { Facts, Failure, Loading, Section } from '../../ui/Layout';
import { Notice, Status, toneOf } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { duration, sentence, time } from '../../ui/format';
import { Messages, Result, Results } from './Results';
import type { Probe } from './fence';

interface Row {
  node: string;
  /** Missing for a node that the file names, but that is not in the cluster. */
  status?: string;
  probes: Probe[];
}

type Plan = Reply<'POST cluster/fence/dry-run'>;

const TESTS_DEVICES: Need = ['Sys.Modify', '/'];

const COLUMNS: Column<Row>[] = [
  { title: 'Node', value: ({ node }) => node },
  {
    title: 'State',
    value: ({ status }) => status,
    cell: ({ status }) => <Status tone={toneOf(status ?? '')}>{status ?? 'not in the cluster'}</Status>,
  },
  {
    title: 'Devices, in the order of use',
    wrap: true,
    cell: ({ probes }) =>
      probes.length === 0 ? (
        <span class="quiet">None</span>
      ) : (
        probes.map((probe, index) => (
          <p key={index} class="fence-probe">
            <span>
              Level {probe.level}: {probe.device}
            </span>
            <Result probe={probe} />
            <span class="quiet">{time(probe.time)}</span>
          </p>
        ))
      ),
  },
];

function PlanView({ plan }: { plan: Plan }): VNode {
  const possible = plan.obstacles.length === 0;
  return (
    <>
      <Notice tone={possible ? 'good' : 'warn'}>
        <p>{possible ? `${plan.node} would be fenced.` : `No device would fence ${plan.node}.`} Nothing was switched.</p>
        {plan.obstacles.map((obstacle) => (
          <p key={obstacle}>{sentence(obstacle)}</p>
        ))}
      </Notice>
      <Facts
        items={{
          'Fenced from': plan.by,
          'Tested from': plan.tester,
          Duration:
            possible &&
            `About ${duration(plan.estimate)} plus the time that the hardware takes, at most ${duration(plan.maximum)}`,
          ...Object.fromEntries(plan.levels.map(({ outcome }, index) => [`Level ${index + 1}`, outcome])),
        }}
      />
      <Results probes={plan.levels.flatMap(({ devices }) => devices)} />
      <Messages tone="info" messages={plan.notes} />
    </>
  );
}

function Test({ node, unavailable }: { node?: string; unavailable: string | false }): VNode {
  return (
    <Action<Probe[]>
      label={node ? 'Test' : 'Test all'}
      title={`Test the devices of ${node ?? 'all nodes'}`}
      confirm="Test"
      needs={TESTS_DEVICES}
      unavailable={unavailable}
      request={() => requestTo('POST cluster/fence/test', { target: node })}
      cli={() => shellCommand('fence:check', ...(node ? [node] : []))}
      result={(probes) => <Results probes={probes} />}
    >
      <p>This node queries the power state from the active devices. Nothing is switched.</p>
    </Action>
  );
}

function NodeActions({ node, status, probes }: Row): VNode {
  const post = (verb: string) => ({
    request: () => ({ method: 'POST' as const, path: `cluster/fence/${verb}`, params: { target: node } }),
    cli: () => shellCommand(`fence:${verb}`, node),
  });
  const noDevice = probes.length === 0 && `${node} has no fence device.`;
  return (
    <>
      <Test node={node} unavailable={noDevice} />
      <Action<Plan>
        label="Dry run"
        title={`Dry run for ${node}`}
        confirm="Run"
        needs={TESTS_DEVICES}
        {...post('dry-run')}
        result={(plan) => <PlanView plan={plan} />}
      >
        <p>Shows what would happen if {node} failed now. Its devices are queried, and nothing is switched.</p>
      </Action>
      <Action label="Power on" title={`Power ${node} on`} needs={ROOT_EQUIVALENT} unavailable={noDevice} {...post('on')}>
        <p>The devices power {node} on, or reconnect it to storage or network. Repair the cause of its failure first.</p>
        <p>Reconnect a node only after it has restarted, or after you have stopped its services.</p>
      </Action>
      <Action
        label="Confirm off"
        title={`Confirm that ${node} is off`}
        kind="danger"
        needs={ROOT_EQUIVALENT}
        unavailable={status === 'online' && `${node} is online.`}
        fields={[
          {
            name: 'confirmation',
            label: 'Node name',
            required: true,
            check: (value) => (value === node ? '' : `Enter ${node} to confirm.`),
          },
        ]}
        {...post('ack')}
      >
        <Notice tone="bad">
          <strong>Continue only if you have verified that {node} has no power.</strong> An unreachable node may still be running.
          HA starts its resources on other nodes at once, and two running copies of a guest destroy the data on its disks. This
          cannot be undone.
        </Notice>
      </Action>
    </>
  );
}

/** The active devices of each node. The nodes are listed even if the file is invalid, because an operator must then confirm a failure. */
export function Nodes(): VNode {
  const { data, error } = useQuery<Probe[]>('cluster/fence/devices');
  const probes = error?.status === 409 ? [] : (data ?? []);
  const states = new Map(useNodes().map(({ node, status }) => [node, status]));
  const rows = [...new Set([...states.keys(), ...probes.map(({ node }) => node)])].map((node) => ({
    node,
    status: states.get(node),
    probes: probes.filter((probe) => probe.node === node),
  }));
  return (
    <Section title="Nodes" actions={<Test unavailable={probes.length === 0 && 'No node has a fence device.'} />}>
      {error && <Failure error={error} />}
      {data || error ? (
        <Table<Row>
          label="Fencing of the nodes"
          rows={rows}
          columns={COLUMNS}
          id={({ node }) => node}
          actions={(row) => row.status && <NodeActions {...row} />}
        />
      ) : (
        <Loading />
      )}
    </Section>
  );
}

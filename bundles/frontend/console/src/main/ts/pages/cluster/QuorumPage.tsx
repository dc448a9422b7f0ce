import type { VNode } from 'preact';
import { Command, Copy } from '../../ui/Copy';
import { Facts, Loaded, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { time } from '../../ui/format';
import { InCluster } from './InCluster';
import { Outlook } from './Outlook';
import { QDeviceSection, QuorumDiskSection } from './QuorumDevices';
import { WhatIf } from './WhatIf';
import './cluster.css';
import { overrideOf, type Explanation, type VoteSource } from './explanation';
import { useExplanation } from './queries';

const COLUMNS: Column<VoteSource>[] = [
  { title: 'Source', value: ({ name }) => name },
  { title: 'Votes', value: ({ votes }) => votes },
  {
    title: 'State',
    value: ({ counted }) => Number(counted),
    cell: ({ counted }) => <Status tone={counted ? 'good' : 'bad'}>{counted ? 'Counted' : 'Not counted'}</Status>,
  },
  { title: 'Last seen', value: (source) => time(source.last_proof?.time) },
  { title: 'Evidence', value: (source) => source.last_proof?.by, wrap: true },
];

function Tally({ explanation }: { explanation: Explanation }): VNode {
  const { sources, remedies, since, event, expected, present, required } = explanation;
  const override = remedies.map(overrideOf).find(Boolean);
  const voting = sources.filter(({ counted }) => counted);
  return (
    <>
      <Section title="Quorum">
        <Outlook explanation={explanation} />
        {override && (
          <>
            <Notice tone="warn">
              Override the quorum only after you have verified that the other nodes are powered off. Two quorate partitions can
              run the same guest and corrupt its disks.
            </Notice>
            <Copy label="Override, as root on this node" text={override} />
          </>
        )}
        <Facts
          items={{
            Votes: expected > 0 && `${present} present, ${required} needed, ${expected} expected`,
            'In this state since': time(since ?? undefined),
            'Caused by ring': event ?? undefined,
          }}
        />
        <Table label="Vote sources" rows={sources} columns={COLUMNS} id={({ nodeid }) => nodeid} />
        <Command text="pvecm explain" />
      </Section>
      {explanation.quorate && voting.length > 1 && <WhatIf sources={voting} />}
    </>
  );
}

function Quorum(): VNode {
  return (
    <>
      <Loaded query={useExplanation()}>{(explanation) => <Tally explanation={explanation} />}</Loaded>
      <QDeviceSection />
      <QuorumDiskSection />
    </>
  );
}

export default function QuorumPage(): VNode {
  return (
    <InCluster subject="quorum">
      <Quorum />
    </InCluster>
  );
}

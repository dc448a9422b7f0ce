import type { VNode } from 'preact';
import { Notice, Status, type Tone } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { sentence } from '../../ui/format';
import { resultOf, type Probe } from './fence';

export function Result({ probe }: { probe: Probe }): VNode {
  const { tone, text } = resultOf(probe);
  return <Status tone={tone}>{text}</Status>;
}

const COLUMNS: Column<Probe>[] = [
  { title: 'Node', value: ({ node }) => node },
  { title: 'Level', value: ({ level }) => level },
  { title: 'Device', value: ({ device }) => device },
  { title: 'Result', wrap: true, cell: (probe) => <Result probe={probe} /> },
];

/** The results of status queries. */
export function Results({ probes }: { probes: Probe[] }): VNode {
  return (
    <Table
      label="Test results"
      rows={probes}
      columns={COLUMNS}
      id={(probe) => probes.indexOf(probe)}
      empty="No device was tested."
    />
  );
}

/** Messages of the API in one box; nothing if there are none. */
export function Messages({ tone, messages }: { tone: Tone; messages: string[] }): VNode | null {
  return messages.length === 0 ? null : (
    <Notice tone={tone}>
      {messages.map((message) => (
        <p key={message}>{sentence(message)}</p>
      ))}
    </Notice>
  );
}

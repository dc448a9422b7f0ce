import type { VNode } from 'preact';
import { Status, type Tone } from '../../ui/Status';
import { Table, type Column } from '../../ui/Table';
import { list } from '../../ui/format';
import type { Finding } from './verdict';

const SEVERITIES: Record<string, [Tone, string]> = { critical: ['bad', 'Critical'], warning: ['warn', 'Warning'] };

const COLUMNS: Column<Finding>[] = [
  {
    title: 'Severity',
    cell: ({ severity }) => {
      const [tone, label] = SEVERITIES[severity] ?? ['info', 'Note'];
      return <Status tone={tone}>{label}</Status>;
    },
  },
  {
    title: 'Finding',
    wrap: true,
    cell: ({ check, nodes, message, remedy, stale }) => (
      <>
        <p>
          <strong>
            {check}
            {nodes.length > 0 && ` on ${list(nodes)}`}
            {stale ? ' (out of date)' : ''}:
          </strong>{' '}
          {message}
        </p>
        {remedy && <p class="quiet">Remedy: {remedy}</p>}
      </>
    ),
  },
];

/** The findings of `quorate doctor`, worst first. */
export function Findings({ findings }: { findings: Finding[] }): VNode {
  return (
    <Table
      label="Findings"
      rows={findings}
      columns={COLUMNS}
      id={(finding) => JSON.stringify(finding)}
      empty="The checks of all nodes have found nothing."
    />
  );
}

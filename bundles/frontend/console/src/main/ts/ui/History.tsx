import type { VNode } from 'preact';
import { withQuery } from '../api/http';
import { useQuery } from '../api/query';
import { Chart, type ChartProps } from './Chart';
import { Columns, Loaded, Section } from './Layout';
import { preference } from './preferences';

const TIMEFRAMES = ['hour', 'day', 'week', 'month', 'year'] as const;

/** The period of all charts. */
export const timeframe = preference('timeframe', TIMEFRAMES);

export function TimeframeSelect(): VNode {
  return (
    <select
      aria-label="Period"
      value={timeframe.value}
      onChange={(event) => (timeframe.value = event.currentTarget.value as (typeof TIMEFRAMES)[number])}
    >
      {TIMEFRAMES.map((name) => (
        <option key={name} value={name}>
          Last {name}
        </option>
      ))}
    </select>
  );
}

export interface HistoryChart extends Pick<ChartProps, 'title' | 'format'> {
  /** Labels by column of `rrddata`. */
  columns: Record<string, string>;
  /** The column at which the others are capped. */
  limit?: string;
}

type Row = { time: number } & Record<string, number | undefined>;

/** Charts of the `rrddata` below an API path. */
export function History({ path, charts }: { path: string; charts: HistoryChart[] }): VNode {
  const query = useQuery<Row[]>(withQuery(`${path}/rrddata`, { timeframe: timeframe.value }), { seconds: 30, events: false });
  return (
    <Section title="History" actions={!query.error?.featureAbsent && <TimeframeSelect />}>
      <Loaded query={query}>
        {(rows) => (
          <Columns>
            {charts.map(({ title, format, columns, limit = '' }) => (
              <Chart
                key={title}
                title={title}
                format={format}
                times={rows.map(({ time }) => time)}
                series={Object.entries(columns).map(([column, label]) => ({
                  label,
                  values: rows.map((row) =>
                    typeof row[column] === 'number' ? Math.min(row[column], row[limit] ?? Infinity) : null,
                  ),
                }))}
              />
            ))}
          </Columns>
        )}
      </Loaded>
    </Section>
  );
}

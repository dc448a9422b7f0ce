import type { VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import uPlot from 'uplot';
import 'uplot/dist/uPlot.min.css';
import { bytes, rate, time } from './format';
import { isDark, themeColor } from './preferences';

export interface Series {
  label: string;
  /** One value for each time; null for a gap. */
  values: (number | null)[];
}

export interface ChartProps {
  title: string;
  /** Seconds since 1970, ascending. */
  times: number[];
  series: Series[];
  /** Formats a value with its unit. Pass a function that is defined outside the component. */
  format: (value: number) => string;
}

const HEIGHT = 170;
const COLORS = 8;
const POWERS_OF_TWO = Array.from({ length: 60 }, (_, power) => 2 ** power);

function options(labels: string[], format: ChartProps['format'], width: number): uPlot.Options {
  const isBytes = format === bytes || format === rate;
  const grid = { stroke: themeColor('line'), width: 1 };
  const axis = { stroke: themeColor('quiet'), grid, ticks: grid };
  const tick = (seconds: number, step: number) => (step >= 86_400 ? time(seconds).slice(5, 10) : time(seconds).slice(11, 16));
  return {
    width,
    height: HEIGHT,
    cursor: { drag: { x: false } },
    scales: { y: { range: (_, __, max) => [0, Math.max(max > 0 ? max * 1.1 : 1, isBytes ? 1024 : 0)] } },
    axes: [
      { ...axis, size: 30, values: (_, ticks, __, ___, step) => ticks.map((seconds) => tick(seconds, step)) },
      { ...axis, ...(isBytes && { incrs: POWERS_OF_TWO }), size: 76, values: (_, ticks) => ticks.map(format) },
    ],
    series: [
      { label: 'Time', value: (_, seconds: number | null) => (seconds === null ? 'latest' : time(seconds).slice(5, 16)) },
      ...labels.map((label, index): uPlot.Series => ({
        label,
        stroke: themeColor(`series-${index % COLORS}`),
        width: 1.5,
        points: { size: 4, fill: themeColor(`series-${index % COLORS}`), filter: isolatedPoints, show: true },
        value: (plot, value: number | null, column, row) => {
          const shown = row === null ? Array.from(plot.data[column] ?? []).findLast((one) => one !== null) : value;
          return typeof shown === 'number' ? format(shown) : '–';
        },
      })),
    ],
  };
}

/** A value between two gaps has no line, so it needs a dot. */
function isolatedPoints(plot: uPlot, column: number): number[] {
  const values = Array.from(plot.data[column] ?? []);
  const has = (row: number) => typeof values[row] === 'number';
  return [...values.keys()].filter((row) => has(row) && !has(row - 1) && !has(row + 1));
}

/** A line chart over time. Its legend shows the latest values, or those under the pointer. */
export function Chart({ title, times, series, format }: ChartProps): VNode {
  const box = useRef<HTMLDivElement>(null);
  const plot = useRef<uPlot | undefined>(undefined);
  const labels = JSON.stringify(series.map(({ label }) => label));
  const dark = isDark.value;

  useLayoutEffect(() => {
    const element = box.current!;
    const created = new uPlot(options(JSON.parse(labels) as string[], format, element.clientWidth), undefined, element);
    const observer = new ResizeObserver(() => created.setSize({ width: element.clientWidth, height: HEIGHT }));
    observer.observe(element);
    plot.current = created;
    return () => {
      observer.disconnect();
      created.destroy();
    };
  }, [labels, format, dark]);

  useLayoutEffect(() => plot.current?.setData([times, ...series.map(({ values }) => values)]));

  return (
    <figure class="chart">
      <figcaption>
        {title}
        {!series.some(({ values }) => values.some((value) => value !== null)) && (
          <span class="quiet"> (no measurements yet)</span>
        )}
      </figcaption>
      <div ref={box} />
    </figure>
  );
}

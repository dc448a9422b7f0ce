import type { VNode } from 'preact';
import { here } from '../../frame/router';
import { Status } from '../../ui/Status';
import { percent } from '../../ui/format';
import { isBroken, latency, STATE_NAMES, STATES, type Connection, type MatrixRow } from './connections';
import { labelPlace, layoutOf, shortName, type Place } from './layout';

interface Props {
  link: number;
  nodes: MatrixRow[];
  /** The connections to draw. */
  connections: Connection[];
  /** The node to which they are limited; empty for all. */
  selected: string;
}

/** Returns the short lines of text that describe a connection. */
function caption({ state, roundtrip, loss }: Connection): string[] {
  switch (state) {
    case 'down':
      return ['× down'];
    case 'one-way':
      return ['× one way'];
    case 'slow':
      return ['slow', latency(roundtrip)];
    case 'unknown':
      return ['unknown'];
    default:
      return [latency(roundtrip) || 'up', ...(state === 'lossy' ? [`${percent(loss)} loss`] : [])];
  }
}

function Line({ connection, from, to }: { connection: Connection; from: Place; to: Place }): VNode {
  const { a, b, state, roundtrip, loss } = connection;
  const facts = [STATE_NAMES[state], latency(roundtrip), loss === undefined ? '' : `${percent(loss)} loss`];
  return (
    <line class={`topology-line ${state}`} x1={from.x} y1={from.y} x2={to.x} y2={to.y}>
      <title>{`${a} – ${b}: ${facts.filter(Boolean).join(', ')}`}</title>
    </line>
  );
}

function Label({ connection, from, to }: { connection: Connection; from: Place; to: Place }): VNode {
  const { x, y } = labelPlace(from, to);
  const lines = caption(connection);
  const width = 6.6 * Math.max(...lines.map(({ length }) => length)) + 12;
  return (
    <g class={`topology-label ${connection.state}`} transform={`translate(${x} ${y})`}>
      <rect x={-width / 2} y={-2 - 7 * lines.length} width={width} height={4 + 14 * lines.length} rx={4} />
      {lines.map((text, index) => (
        <text key={index} y={14 * index - 7 * (lines.length - 1)}>
          {text}
        </text>
      ))}
    </g>
  );
}

function Tally({ connections }: { connections: Connection[] }): VNode {
  const broken = connections.filter(isBroken).length;
  const others = STATES.slice(2, -1).flatMap((state) => {
    const number = connections.filter((one) => one.state === state).length;
    return number > 0 ? `${number} ${STATE_NAMES[state].toLowerCase()}` : [];
  });
  const problems = [...(broken > 0 ? [`${broken} of ${connections.length} down`] : []), ...others];
  return <Status tone={broken > 0 ? 'bad' : others.length > 0 ? 'warn' : 'good'}>{problems.join(', ') || 'All up'}</Status>;
}

/** Draws one link of the cluster. A click on a node limits the page to that node's connections. */
export function Topology({ link, nodes, connections, selected }: Props): VNode {
  const toSelected = (node: string) => connections.find(({ a, b }) => node !== selected && (a === node || b === node));
  const { dense } = layoutOf(nodes.length, 0);
  const labels = nodes.map(({ node }) => {
    const connection = dense && selected ? toSelected(node) : undefined;
    return connection ? `${shortName(node)}: ${caption(connection).at(-1)}` : shortName(node);
  });
  // The room for a measurement is fixed, so that the drawing does not resize with each poll.
  const longest = Math.max(...nodes.map(({ node }) => shortName(node).length)) + (selected ? 12 : 0);
  const { viewBox, places } = layoutOf(nodes.length, longest);
  const placeOf = new Map(nodes.map(({ node }, index) => [node, places[index]!]));
  const lines = connections
    .toSorted((one, other) => STATES.indexOf(other.state) - STATES.indexOf(one.state)) // the worst on top
    .map((connection) => ({ connection, from: placeOf.get(connection.a)!, to: placeOf.get(connection.b)! }));
  const keyOf = ({ a, b }: Connection) => `${a} ${b}`;

  return (
    <figure class="topology">
      <figcaption>
        <strong>Link {link}</strong> <Tally connections={connections} />
      </figcaption>
      <svg
        viewBox={viewBox}
        class={dense && !selected ? 'dense' : undefined}
        role="group"
        aria-label={`Topology of link ${link}`}
      >
        <g aria-hidden="true">
          {lines.map((line) => (
            <Line key={keyOf(line.connection)} {...line} />
          ))}
          {!dense && lines.map((line) => <Label key={keyOf(line.connection)} {...line} />)}
        </g>
        {nodes.map(({ node, telling }, index) => {
          const { x, y, label } = places[index]!;
          const [radius, offline] = [dense ? 7 : 11, telling === 'absent'];
          const arm = radius * 0.4;
          const name = offline ? `${node} (offline)` : node;
          return (
            <a
              key={node}
              href={here({ node: node === selected ? undefined : node })}
              class={offline ? 'offline' : undefined}
              aria-current={node === selected ? 'true' : undefined}
              aria-label={name}
            >
              <title>{name}</title>
              <circle cx={x} cy={y} r={radius} />
              {offline && <path d={`M${x - arm} ${y - arm}l${2 * arm} ${2 * arm}m0 ${-2 * arm}l${-2 * arm} ${2 * arm}`} />}
              <text text-anchor={label.anchor} transform={`translate(${label.x} ${label.y}) rotate(${label.angle})`}>
                {labels[index]}
              </text>
            </a>
          );
        })}
      </svg>
    </figure>
  );
}

export function Legend(): VNode {
  return (
    <ul class="topology-legend" aria-label="Legend">
      {(['up', 'slow', 'lossy', 'down', 'unknown'] as const).map((state) => (
        <li key={state}>
          <svg viewBox="0 0 36 8" aria-hidden="true">
            <line class={`topology-line ${state}`} x1={0} y1={4} x2={36} y2={4} />
          </svg>
          {STATE_NAMES[state]}
        </li>
      ))}
    </ul>
  );
}

/** The geometry of the topology: nodes on a circle around the origin. */

export interface Point {
  x: number;
  y: number;
}

export interface Place extends Point {
  /** The node's name is written here, rotated by `angle` degrees. */
  label: Point & { anchor: 'start' | 'middle' | 'end'; angle: number };
}

export interface Layout {
  viewBox: string;
  places: Place[];
  /** Whether there are too many lines to label them. The names then point away from the center. */
  dense: boolean;
}

const MAX_LABELED_NODES = 4;
const MAX_NAME_LENGTH = 14;

function sparsePlace(turn: number): Place {
  const [x, y] = [135 * Math.sin(turn), -125 * Math.cos(turn)];
  return { x, y, label: { x, y: y + (y < -1 ? -24 : 24), anchor: 'middle', angle: 0 } };
}

function densePlace(turn: number): Place {
  const at = (radius: number) => ({ x: radius * Math.sin(turn), y: -radius * Math.cos(turn) });
  const right = turn < Math.PI;
  const angle = (turn * 180) / Math.PI + (right ? -90 : 90);
  return { ...at(140), label: { ...at(153), anchor: right ? 'start' : 'end', angle } };
}

/** `labelLength` is the number of characters in the longest label of a node. */
export function layoutOf(nodes: number, labelLength: number): Layout {
  const dense = nodes > MAX_LABELED_NODES;
  // An even number of nodes is turned by half a step, so that two are side by side and four form a square.
  const turns = Array.from(
    { length: nodes },
    (_, index) => (2 * Math.PI * (index - (!dense && nodes % 2 === 0 ? 0.5 : 0))) / nodes,
  );
  const places = turns.map(dense ? densePlace : sparsePlace);
  if (dense) {
    const radius = 160 + 7 * labelLength;
    return { dense, places, viewBox: `${-radius} ${-radius} ${2 * radius} ${2 * radius}` };
  }
  const heights = places.map(({ y }) => y);
  const top = Math.min(...heights) - 38;
  return { dense, places, viewBox: `-195 ${top} 390 ${Math.max(...heights) + 38 - top}` };
}

/** Returns the place for the label of a line. The diagonals of a square cross in the middle, so theirs is off center. */
export function labelPlace(from: Point, to: Point): Point {
  const crossesCenter = Math.hypot(from.x + to.x, from.y + to.y) < 1 && Math.abs(from.y - to.y) > 1;
  const share = crossesCenter ? 0.3 : 0.5;
  return { x: from.x + share * (to.x - from.x), y: from.y + share * (to.y - from.y) };
}

/** Shortens a name in the middle, because host names tend to differ at their end. */
export function shortName(name: string): string {
  return name.length <= MAX_NAME_LENGTH ? name : `${name.slice(0, 7)}…${name.slice(-6)}`;
}

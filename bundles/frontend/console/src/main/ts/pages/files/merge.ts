import { Chunk } from '@codemirror/merge';
import { Text } from '@codemirror/state';

interface Replacement {
  from: number;
  to: number;
  text: string;
}

/** Limits the time for large, dissimilar texts, at the price of coarser changes. */
const LIMITS = { scanLimit: 500 };

/** Returns the changed lines, as positions in `base` followed by a line feed. */
function replacements(base: string, changed: string): Replacement[] {
  const lines = (text: string) => Text.of(`${text}\n`.split('\n'));
  return Chunk.build(lines(base), lines(changed), LIMITS).map(({ fromA, toA, fromB, toB }) => ({
    from: fromA,
    to: toA,
    text: `${changed}\n`.slice(fromB, toB),
  }));
}

/** Combines two edits of one text. Returns undefined if they change the same or adjacent lines differently. */
export function mergeEdits(base: string, mine: string, theirs: string): string | undefined {
  const all = [...replacements(base, mine), ...replacements(base, theirs)].sort((a, b) => a.from - b.from);
  const source = `${base}\n`;
  let merged = '';
  let last: Replacement | undefined;
  for (const next of all) {
    if (last && next.from <= last.to) {
      if (next.from !== last.from || next.to !== last.to || next.text !== last.text) {
        return undefined;
      }
    } else {
      merged += source.slice(last?.to ?? 0, next.from) + next.text;
      last = next;
    }
  }
  return (merged + source.slice(last?.to ?? 0)).slice(0, -1);
}

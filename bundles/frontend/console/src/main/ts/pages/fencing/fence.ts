/** The replies of `/cluster/fence`, and their interpretation. */

import type { ElementOf, ItemOf, Reply } from '../../api/routes';
import type { LineProblem } from '../../ui/Editor';
import type { Tone } from '../../ui/Status';

export const PENDING = 'cluster/fence/pending';

/** A device of a node, with the result of its last test. */
export type Probe = ItemOf<'GET cluster/fence/devices'>;
export type Change = Reply<'GET cluster/fence/pending'>;

/** The parameters of a line of the file. `hidden` has the keys whose values may be secret. */
export type Line = Pick<Device, 'options' | 'hidden'>;
export type Connection = ElementOf<Device['connections']>;
export type Device = ElementOf<Reply<'GET cluster/fence/pending/devices'>['devices']>;

export function resultOf({ power, problem }: Probe): { tone: Tone; text: string } {
  if (problem) {
    return { tone: 'bad', text: problem };
  }
  if (power === undefined || power === 'unknown') {
    return { tone: 'quiet', text: power ? 'not testable' : 'not tested yet' };
  }
  return { tone: power === 'on' ? 'good' : 'info', text: `reports ${power}` };
}

export function describeLine({ options, hidden }: Line): string {
  const shown = Object.entries(options).filter(([key]) => !hidden.includes(key));
  return [...shown.map((option) => option.join('=')), ...hidden.map((key) => `${key}=***`)].join(' ');
}

/** Assigns the problems and warnings of a change to the lines that they cite. */
export function lineProblems({ problems, warnings }: Pick<Change, 'problems' | 'warnings'>): LineProblem[] {
  const locate = (severity: LineProblem['severity']) => (text: string) => {
    const [, first, second, message = text] = /^\S+: lines? (\d+)(?: and (\d+))?: (.*)$/s.exec(text) ?? [];
    return [first, second].filter(Boolean).map((line) => ({ line: Number(line), severity, message }));
  };
  return [...problems.flatMap(locate('error')), ...warnings.flatMap(locate('warning'))];
}

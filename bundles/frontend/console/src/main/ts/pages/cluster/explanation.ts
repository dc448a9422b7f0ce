/** Interprets `/cluster/quorum/explain`. */

import { list } from '../../ui/format';

export interface VoteSource {
  nodeid: number;
  name: string;
  votes: number;
  counted: boolean;
  last_proof?: { time: number; by: string } | null;
}

export interface Explanation {
  quorate: boolean;
  reason: string;
  present: number;
  required: number;
  expected: number;
  sources: VoteSource[];
  tolerated: number;
  fatal: string[];
  blocked: string[];
  remedies: string[];
  since?: number | null;
  event?: string | null;
}

/** Returns whether the source is the QDevice or the quorum disk. */
export function isDevice({ nodeid }: VoteSource): boolean {
  return nodeid === 0;
}

export function describeQuorum({ quorate, expected, tolerated, fatal, blocked, sources }: Explanation): {
  tone: 'good' | 'warn' | 'bad';
  text: string;
} {
  if (!quorate) {
    return { tone: 'bad', text: 'Not quorate: the cluster is read-only.' };
  }
  if (expected === 0) {
    return { tone: 'warn', text: 'Votes are not counted, so every partition accepts changes.' };
  }
  if (tolerated > 0) {
    const nodes = tolerated === 1 ? 'any one node' : `any ${tolerated} nodes`;
    return { tone: blocked.length > 0 ? 'warn' : 'good', text: `Quorate, and tolerates the failure of ${nodes}.` };
  }
  if (fatal.length === 0 && blocked.length > 0) {
    return { tone: 'bad', text: 'Quorate, but too few members can store changes.' };
  }
  if (sources.length === 1) {
    return { tone: 'good', text: 'Quorate, with a single node.' };
  }
  const nodes = fatal.length === 0 || fatal.length > 4 ? 'another node' : list(fatal, 'or');
  return { tone: 'warn', text: `Quorate, but changes stop if ${nodes} fails.` };
}

/** Returns the command with which a remedy overrides the quorum, if it does. */
export function overrideOf(remedy: string): string | undefined {
  return /^(pvecm expected|corosync-quorumtool -v) \d+/.exec(remedy)?.[0];
}

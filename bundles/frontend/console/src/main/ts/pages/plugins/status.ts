/** Sums up the state of each plugin across the nodes. */

import type { ItemOf } from '../../api/routes';
import type { Tone } from '../../ui/Status';
import { count, list } from '../../ui/format';

/** One plugin on one node. */
export type PluginRow = ItemOf<'GET cluster/plugins'>;

export interface Plugin {
  name: string;
  rows: PluginRow[];
  tone: Tone;
  verdict: string;
  /** Whether a rollout has installed the plugin, so that it can be rolled back and removed. */
  rolledOut: boolean;
}

export function toneOfState(state: string): Tone {
  if (state === 'active') {
    return 'good';
  }
  return state === 'failed' || state === 'faulty' ? 'bad' : 'warn';
}

function judge(rows: PluginRow[]): Pick<Plugin, 'tone' | 'verdict'> {
  const states = [...new Set(rows.map(({ state }) => state))].filter((state) => state !== 'active');
  if (states.length > 0) {
    const nodes = (state: string) => list(rows.filter((row) => row.state === state).map(({ node }) => node));
    return {
      tone: states.some((state) => toneOfState(state) === 'bad') ? 'bad' : 'warn',
      verdict: `The plugin is ${states.map((state) => `${state} on ${nodes(state)}`).join('; ')}.`,
    };
  }
  const versions = [...new Set(rows.map(({ version }) => version))];
  return versions.length > 1
    ? { tone: 'warn', verdict: `The nodes run different versions: ${list(versions)}.` }
    : { tone: 'good', verdict: `Version ${versions[0]} is active on ${count(rows.length, 'node')}.` };
}

export function pluginsOf(all: PluginRow[]): Plugin[] {
  return [...new Set(all.map(({ name }) => name))].map((name) => {
    const rows = all.filter((row) => row.name === name);
    return { name, rows, ...judge(rows), rolledOut: rows.some(({ source }) => source === 'cluster') };
  });
}

const MAX_JAR_BYTES = 64 * 1024 * 1024;

/** Returns why a file cannot be a plugin; empty if it may be one. */
export function problemOfJar(file: { name: string; size: number } | undefined): string {
  if (!file) {
    return 'Select the JAR file of a plugin, or the ZIP file of a product.';
  }
  if (file.size === 0) {
    return `${file.name} is empty.`;
  }
  return file.size > MAX_JAR_BYTES ? `${file.name} is larger than the limit of 64 MiB.` : '';
}

/** Interprets `/cluster/ha/status/current` and `/cluster/ha/resources`. */

import type { ItemOf } from '../../api/routes';
import type { Tone } from '../../ui/Status';
import { count } from '../../ui/format';

/** The entries that have a key. The schema does not list the values of `type`. */
type EntryWith<Key extends string, Type> = Extract<ItemOf<'GET cluster/ha/status/current'>, Record<Key, unknown>> & {
  type: Type;
};

export type HaNode = EntryWith<'fencing', 'lrm'>;
type ServiceEntry = EntryWith<'sid', 'service'>;

export type StatusEntry =
  EntryWith<'quorate', 'quorum'> | EntryWith<'status', 'master'> | EntryWith<'armed-state', 'fencing'> | HaNode | ServiceEntry;

/** A section of `ha/resources.cfg`. Further keys are the options of its type. */
export type HaResource = ItemOf<'GET cluster/ha/resources'>;

export interface Service {
  sid: string;
  /** Missing while a service that was removed is still stopping. */
  config?: HaResource;
  node: string;
  state: string;
  tone: Tone;
  problems: string[];
}

export interface Overview {
  quorate: boolean;
  /** Empty until HA has been used. */
  master: string;
  arming: string;
  /** Whether failed nodes are fenced, in words. */
  fencing: string;
  resourceMode?: string;
  /** What keeps the master from applying the configuration. */
  problem: string;
  nodes: HaNode[];
  services: Service[];
}

const TONES: Record<string, Tone> = {
  started: 'good',
  stopped: 'quiet',
  disabled: 'quiet',
  ignored: 'quiet',
  error: 'bad',
  fence: 'bad',
  recovery: 'bad',
  freeze: 'warn',
  stale: 'warn',
};

function serviceOf(sid: string, config: HaResource | undefined, entry: ServiceEntry | undefined, quorate: boolean): Service {
  const state = entry?.state ?? (quorate ? 'queued' : 'stale');
  const reported = entry?.problem ?? '';
  const errors = Object.values(config?.errors ?? {}).filter((error) => !reported.includes(error));
  return {
    sid,
    config,
    node: entry?.node ?? '',
    state: state === 'stale' && entry ? `stale (was ${entry.crm_state})` : state,
    tone: TONES[state] ?? 'info',
    problems: [reported, ...errors].filter(Boolean),
  };
}

export function overviewOf(status: StatusEntry[], resources: HaResource[]): Overview {
  const quorate = status.some((entry) => entry.type === 'quorum' && entry.quorate);
  const master = status.find((entry) => entry.type === 'master');
  const fencing = status.find((entry) => entry.type === 'fencing');
  const entries = new Map(status.filter((entry) => entry.type === 'service').map((entry) => [entry.sid, entry]));
  const configs = new Map(resources.map((resource) => [resource.sid, resource]));
  return {
    quorate,
    master: master?.node ?? '',
    arming: fencing?.['armed-state'] ?? 'standby',
    fencing: fencing?.status ?? 'standby',
    resourceMode: fencing?.resource_mode,
    problem: /^\S+ \(\w+\): (.*)$/s.exec(master?.status ?? '')?.[1] ?? '',
    nodes: status.filter((entry) => entry.type === 'lrm'),
    services: [...new Set([...configs.keys(), ...entries.keys()])].map((sid) =>
      serviceOf(sid, configs.get(sid), entries.get(sid), quorate),
    ),
  };
}

export function isDisarmed({ arming }: Overview): boolean {
  return arming.startsWith('disarm');
}

/** Sums up the state of HA in one sentence, with the most urgent fact. */
export function verdictOf(overview: Overview): { tone: Tone; text: string } {
  const { quorate, arming, problem, nodes, services } = overview;
  const down = services.filter(({ tone }) => tone === 'bad').length;
  const troubled = services.filter(({ problems, tone }) => problems.length > 0 || tone === 'warn').length;
  const busy = new Set(services.filter(({ state }) => state === 'started').map(({ node }) => node));
  const unfenced = nodes.filter(({ node, fencing }) => fencing === 'none' && busy.has(node) && nodes.length > 1);
  if (!quorate) {
    return { tone: 'warn', text: 'This node has no quorum, so the status is stale. It shows the last known state.' };
  }
  if (arming === 'disarming') {
    return {
      tone: 'warn',
      text: 'HA is disarming, and waits for fences, moves and watchdogs. Do not interrupt the network yet.',
    };
  }
  if (arming === 'disarmed') {
    return { tone: 'warn', text: 'HA is disarmed. No node is fenced, and no resource is restarted or recovered.' };
  }
  if (down > 0) {
    return { tone: 'bad', text: `${count(down, 'resource has', 'resources have')} failed or cannot run.` };
  }
  if (troubled > 0 || problem) {
    return {
      tone: 'warn',
      text: troubled > 0 ? `${count(troubled, 'resource needs', 'resources need')} attention.` : 'HA reports a problem.',
    };
  }
  if (overview.fencing.startsWith('unavailable') && nodes.length > 1) {
    return {
      tone: 'warn',
      text: 'No node can be fenced, so resources are not recovered after a failure. Add a fence device, or configure a watchdog.',
    };
  }
  if (unfenced.length > 0) {
    const names = unfenced.map(({ node }) => node).join(', ');
    return { tone: 'warn', text: `${names} cannot be fenced, so resources there are not recovered after a failure.` };
  }
  return services.length === 0
    ? { tone: 'quiet', text: 'HA manages no resources.' }
    : { tone: 'good', text: `HA manages ${count(services.length, 'resource')} and reports no problem.` };
}

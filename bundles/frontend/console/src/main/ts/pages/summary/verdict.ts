/** Condenses the state of the cluster into one verdict. */

import type { StatusEntry } from '../../api/resources';
import type { ElementOf, Reply } from '../../api/routes';
import { count, list } from '../../ui/format';
import { isBroken, type Connection } from '../cluster/connections';
import { describeQuorum, type Explanation } from '../cluster/explanation';

/** An entry of `/cluster/health`. */
export type Finding = ElementOf<Reply<'GET cluster/health'>['findings']>;

/** The sources overlap on purpose: a health check runs only every two seconds, and its bundle may be stopped. */
export interface Observations {
  status: StatusEntry[];
  findings: Finding[];
  connections: Connection[];
  quorum?: Explanation;
  /** The sources that cannot be read at the moment. */
  unknown: string[];
  /** The sources whose feature is not running. */
  absent?: string[];
}

export interface Verdict {
  tone: 'good' | 'warn' | 'bad';
  title: string;
  details: string[];
}

const MAX_NAMES = 4;

/** One lost ping must not change the verdict. */
const SERIOUS_LOSS = 0.2;

function offlineNodes(status: StatusEntry[]): string | false {
  const names = status.filter(({ type, online }) => type === 'node' && !online).map(({ name }) => name);
  const subject =
    names.length > MAX_NAMES ? count(names.length, 'node') : `${names.length === 1 ? 'Node' : 'Nodes'} ${list(names)}`;
  return names.length > 0 && `${subject} ${names.length === 1 ? 'is' : 'are'} offline.`;
}

/** The links of an offline node are not a problem of their own. */
function brokenLinks(connections: Connection[]): string | false {
  const broken = connections.filter((one) => isBroken(one) && !one.offline);
  const links = [...new Set(broken.map(({ link }) => String(link)))];
  return (
    links.length > 0 &&
    `${links.length === 1 ? `Link ${list(links)} is` : `Links ${list(links)} are`} down on ${count(broken.length, 'connection')}.`
  );
}

function lossyLinks(connections: Connection[]): string | false {
  const lossy = connections.filter(({ state, loss = 0 }) => state === 'lossy' && loss >= SERIOUS_LOSS);
  return lossy.length > 0 && `Packets are being lost on ${count(lossy.length, 'connection')}.`;
}

export function verdictOf({ status, findings, connections, quorum, unknown, absent = [] }: Observations): Verdict {
  const number = (severity: string) => findings.filter((finding) => finding.severity === severity).length;
  const [critical, warnings] = [number('critical'), number('warning')];
  const cluster = status.find(({ type }) => type === 'cluster');
  const found = [critical > 0 && count(critical, 'critical problem'), warnings > 0 && count(warnings, 'warning')].filter(
    (text) => text !== false,
  );
  const faults = [
    offlineNodes(status),
    brokenLinks(connections),
    lossyLinks(connections),
    found.length > 0 && `The checks report ${list(found)}.`,
  ];
  const gap = unknown.length > 0 && `The console cannot read ${list(unknown)}.`;
  const votes = quorum && describeQuorum(quorum).text;
  const scope = absent.length > 0 && `This node runs without the features for ${list(absent)}.`;
  const details = [...faults, gap, votes, scope].filter((text) => typeof text === 'string');
  const subject = cluster ? `Cluster ${cluster.name}` : 'This standalone node';

  if ((cluster && !cluster.quorate) || quorum?.quorate === false) {
    return { tone: 'bad', title: `${subject} has no quorum`, details };
  }
  if (critical > 0) {
    return { tone: 'bad', title: `${subject} has a critical problem`, details };
  }
  if (faults.some(Boolean)) {
    return { tone: 'warn', title: `${subject} needs attention`, details };
  }
  return gap
    ? { tone: 'warn', title: 'The state is not fully known', details }
    : { tone: 'good', title: `${subject} is healthy`, details };
}

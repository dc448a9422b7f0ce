/** What the answers of the API mean, in a sentence each: `{kind, text}`, with the kind `good`, `warn` or `bad`. */

import { count, list } from './text.mjs';

/** Summarizes `/cluster/health`. */
export function ofHealth({ findings }) {
  const number = severity => findings.filter(finding => finding.severity === severity).length;
  const warnings = count(number('warning'), 'warning');
  if (number('critical') > 0) {
    return { kind: 'bad', text: `${count(number('critical'), 'critical problem')} and ${warnings}.` };
  }
  return number('warning') > 0 ? { kind: 'warn', text: `${warnings}.` } : { kind: 'good', text: 'No problems found.' };
}

/** Describes one finding of `/cluster/health`. A note has no kind. */
export function ofFinding({ severity, check, nodes, message, stale }) {
  const place = nodes.length > 0 ? ` on ${list(nodes)}` : '';
  return { kind: { critical: 'bad', warning: 'warn' }[severity], text: `${check}${place}${stale ? ' (stale)' : ''}: ${message}` };
}

/** Of `/cluster/quorum/explain`: may the cluster act, and what does it stand? */
export function ofQuorum({ quorate, reason, tolerated, fatal, blocked = [] }) {
  if (!quorate) {
    return { kind: 'bad', text: `Not quorate: ${reason}.` };
  }
  if (blocked.length > 0 && tolerated === 0) {
    return fatal.length > 0
      ? { kind: 'warn', text: `Quorate, but changes stop on all nodes if ${list(fatal, 'or')} fails.` }
      : { kind: 'bad', text: 'Quorate, but too few members can store changes.' };
  }
  if (tolerated > 0) {
    const more = tolerated === 1 ? 'any one node' : `any ${tolerated} nodes`;
    return { kind: 'good', text: `Quorate. The cluster tolerates the failure of ${more}.` };
  }
  return fatal.length > 0
    ? { kind: 'warn', text: `Quorate, but quorum is lost if ${list(fatal, 'or')} fails.` }
    : { kind: 'warn', text: 'Quorate, but quorum may be lost if another node fails.' };
}

function are(number) {
  return number === 1 ? 'is' : 'are';
}

/** Of `/cluster/status`. */
export function ofNodes(status) {
  const nodes = status.filter(entry => entry.type === 'node');
  const missing = nodes.filter(node => !node.online).map(node => node.name);
  const there = nodes.length - missing.length;
  const impaired = nodes.filter(node => node.problems).map(node => node.name);
  if (missing.length === 0 && impaired.length > 0) {
    return { kind: 'bad', text: `The cluster file system has a problem on ${list(impaired)}.` };
  }
  if (missing.length === 0) {
    return { kind: 'good', text: nodes.length === 1 ? 'The only node is online.' : `All ${nodes.length} nodes are online.` };
  }
  return { kind: 'bad', text: `${there} of ${count(nodes.length, 'node')} ${are(there)} online; ${list(missing)} ${are(missing.length)} offline.` };
}

const WANTED = { started: 'started', stopped: 'stopped', disabled: 'stopped' };

/** Whether a service of `/cluster/ha/status/current` is where somebody wants it. */
export function isAsWanted(service) {
  return !service.problem && (service.request_state === 'ignored' || WANTED[service.request_state] === service.state);
}

/** Whether the services of a node would stay there if it died: nothing could make certain that they do not run. */
export function isAlone({ node, state, fencing }, status) {
  return state === 'online' && fencing === 'none'
    && status.some(entry => entry.type === 'service' && entry.state === 'started' && entry.node === node);
}

/** Of `/cluster/ha/status/current`. */
export function ofServices(status) {
  const services = status.filter(entry => entry.type === 'service');
  const others = services.filter(service => !isAsWanted(service));
  if (services.length === 0) {
    return { kind: 'good', text: 'No services are configured.' };
  }
  if (others.length > 0) {
    return { kind: 'bad', text: `${others.length} of ${count(services.length, 'service')} not in the requested state:` };
  }
  const alone = status.filter(entry => isAlone(entry, status)).map(({ node }) => node);
  return alone.length === 0
    ? { kind: 'good', text: `${count(services.length, 'service')} in the requested state.` }
    : { kind: 'warn', text: `${count(services.length, 'service')} in the requested state, but ${list(alone)} cannot be fenced.` };
}

/** Whether a device of `/cluster/fence/devices` could be asked; `undefined` if nobody has asked it yet. */
export function answers(device) {
  return device.time === undefined ? undefined : !device.problem;
}

/** Of `/cluster/fence/devices`. */
export function ofDevices(devices) {
  const silent = devices.filter(device => answers(device) === false);
  if (devices.length === 0) {
    return { kind: 'good', text: 'No fence devices are configured.' };
  }
  return silent.length === 0
    ? { kind: 'good', text: 'No device reports a problem.' }
    : { kind: 'bad', text: `${silent.length} of ${devices.length} failed the last probe:` };
}

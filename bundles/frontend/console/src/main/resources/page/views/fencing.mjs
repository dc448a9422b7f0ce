/** The devices that switch nodes, and what they did. */

import { mark, table } from '../dom.mjs';
import { Part } from '../part.mjs';
import { time, UNKNOWN } from '../text.mjs';
import { answers } from '../verdict.mjs';

function device(entry) {
  const state = { true: () => entry.power === 'unknown' ? 'no status query' : mark(entry.power === 'on' ? 'good' : 'warn', `node is ${entry.power}`), false: () => mark('bad', entry.problem) }[answers(entry)];
  return [entry.node, String(entry.level), entry.device, entry.agent, state ? state() : 'not probed yet', time(entry.time)];
}

function fenced({ node, action, evidence, devices, by, user, time: when }) {
  return [node, time(when), action, evidence, [devices].flat().join(', ') || UNKNOWN, `${user} on ${by}`];
}

export const fencing = {
  title: 'Fencing',
  commands: ['fence:status', 'fence:check', 'fence:history'],
  parts: client => [
    new Part({
      heading: 'Fence devices, in order of use',
      read: () => client.get('cluster/fence/devices'),
      show: all => [table('Fence devices', ['Node', 'Level', 'Device', 'Agent', 'Last result', 'Probed'], all.map(device),
        'No fence devices are configured. Define them in ha/fence.cfg.')],
    }),
    new Part({
      heading: 'Last fencing of each node',
      read: () => client.get('cluster/fence/history'),
      show: all => [table('Fenced nodes', ['Node', 'Time', 'Action', 'Evidence', 'Devices', 'Requested by'], all.map(fenced), 'No node has been fenced.')],
    }),
  ],
};

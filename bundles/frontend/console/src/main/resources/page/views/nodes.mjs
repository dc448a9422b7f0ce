/** The nodes, and the links between them. */

import { element, mark, table } from '../dom.mjs';
import { Part } from '../part.mjs';
import { bytes, duration, percent, roundTrip } from '../text.mjs';

async function read(client) {
  const [status, resources] = await Promise.all([client.get('cluster/status'), client.get('cluster/resources?type=node')]);
  return status.filter(entry => entry.type === 'node')
    .map(node => ({ ...resources.find(resource => resource.node === node.name), ...node }));
}

function row({ name, online, ip, cpu, maxcpu, mem, maxmem, uptime }) {
  return [name, online ? mark('good', 'online') : mark('bad', 'offline'), ip,
    maxcpu ? `${percent(cpu)} of ${maxcpu}` : percent(cpu), `${bytes(mem)} of ${bytes(maxmem)}`, duration(uptime)];
}

const HEADS = ['Node', 'State', 'Address', 'CPU', 'Memory', 'Uptime'];

/** `0 ✓ 0.12 ms`: the number of the link, then how it is. */
function link({ link: number, connected, roundtrip, loss }) {
  const lost = loss > 0 ? `, ${percent(loss, 1)} loss` : '';
  const text = connected ? `${roundtrip === undefined ? 'connected' : roundTrip(roundtrip)}${lost}` : 'down';
  return element('div', {}, `${number} `, mark(connected ? (lost ? 'warn' : 'good') : 'bad', text));
}

const SILENT = { silent: 'not reporting', absent: 'not in the ring' };

function links(from, to) {
  if (from === to) {
    return '';
  }
  const between = from.links.filter(one => one.node === to.node);
  const measured = between.some(one => one.roundtrip !== undefined);
  if (to.telling === 'absent' && !measured) {
    return element('span', { class: 'quiet' }, SILENT.absent); // a link that is not measured always counts as connected
  }
  return between.length > 0 ? between.map(link) : element('span', { class: 'quiet' }, SILENT[from.telling] ?? 'no link');
}

function matrix({ nodes: rows, findings }) {
  return [
    table('Links between nodes', ['From', ...rows.map(to => `to ${to.node}`)],
      rows.map(from => [from.node, ...rows.map(to => links(from, to))]), 'No node reports its links.'),
    ...findings.map(finding => element('p', {}, mark('warn', finding))),
  ];
}

export const nodes = {
  title: 'Nodes',
  commands: ['pvecm nodes', 'ring:matrix', 'ring:links'],
  parts: client => [
    new Part({ read: () => read(client), show: all => [table('Nodes', HEADS, all.map(row), 'No nodes.')] }),
    new Part({ heading: 'Links: number, round-trip time and packet loss', read: () => client.get('cluster/links'), show: matrix }),
  ],
};

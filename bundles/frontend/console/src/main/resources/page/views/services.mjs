/** Services that run on one node each, and what can be done with them. */

import { ask } from '../ask.mjs';
import { element, mark, table } from '../dom.mjs';
import { Part } from '../part.mjs';
import { UNKNOWN } from '../text.mjs';
import { isAlone, isAsWanted } from '../verdict.mjs';

const of = (status, type) => status.filter(entry => entry.type === type);

function move(client, { sid, node }, targets) {
  const target = element('select', {}, ...targets.map(name => element('option', {}, name)));
  ask({
    question: `Move ${sid} from ${node}?`,
    fields: [element('p', {}, 'The service is stopped, then started on the target node.'),
      element('label', {}, element('span', {}, 'Target node'), target)],
    command: () => `ha:relocate ${sid} ${target.value}`,
    label: 'Move',
    run: () => client.post(`cluster/ha/resources/${encodeURIComponent(sid)}/relocate`, { node: target.value }),
  });
}

function maintain(client, { node, state }) {
  const ends = state === 'maintenance';
  ask({
    question: ends ? `End maintenance of ${node}?` : `Start maintenance of ${node}?`,
    fields: [element('p', {}, ends ? 'The node can run services again.' : 'All services on this node move to other nodes.')],
    command: () => `ha:maintenance ${ends ? 'disable' : 'enable'} ${node}`,
    label: ends ? 'End' : 'Start',
    run: () => client.post('cluster/ha/maintenance', { node, enable: ends ? 0 : 1 }),
  });
}

function mover(client, service, nodes) {
  const targets = nodes.filter(({ node, state }) => node !== service.node && state === 'online').map(({ node }) => node);
  const click = () => move(client, service, targets);
  return service.node && targets.length > 0
    ? element('button', { type: 'button', id: `move-${service.sid}`, 'aria-label': `Move ${service.sid}`, click }, 'Move…')
    : '';
}

function running(client, status) {
  const rows = of(status, 'service').map(service => [
    service.sid,
    [mark(isAsWanted(service) ? 'good' : 'bad', service.state), ...(service.problem ? [element('div', {}, service.problem)] : [])],
    service.node || UNKNOWN,
    service.request_state,
    mover(client, service, of(status, 'lrm'))]);
  return table('Services', ['Service', 'State', 'Node', 'Requested state', 'Action'], rows, 'No services are configured. Define them in ha/resources.cfg.');
}

const KINDS = { online: 'good', maintenance: 'warn' };

function nodes(client, status) {
  const rows = of(status, 'lrm').map(node => [node.node,
    [mark(KINDS[node.state] ?? 'bad', node.state), ...(isAlone(node, status) ? [mark('warn', 'cannot be fenced')] : [])],
    element('button', { type: 'button', id: `maintain-${node.node}`, click: () => maintain(client, node),
      'aria-label': `${node.state === 'maintenance' ? 'End' : 'Start'} maintenance of ${node.node}` },
    node.state === 'maintenance' ? 'End maintenance…' : 'Maintenance…')]);
  const master = of(status, 'master').map(entry => element('p', { class: 'quiet' }, `Master: ${entry.status}`));
  return [table('Nodes', ['Node', 'State', 'Action'], rows, 'No node runs the HA service.'), ...master];
}

export const services = {
  title: 'Services',
  commands: ['ha:status', 'ha:relocate SERVICE NODE', 'ha:maintenance enable NODE'],
  parts: client => {
    const read = () => client.get('cluster/ha/status/current');
    return [
      new Part({ read, show: status => [running(client, status)] }),
      new Part({ heading: 'Nodes', read, show: status => nodes(client, status) }),
    ];
  },
};

/** What was begun through the API and takes its time. */

import { mark, table } from '../dom.mjs';
import { Part } from '../part.mjs';
import { time } from '../text.mjs';

function row({ starttime, endtime, node, user, type, id, status }) {
  const state = endtime ? mark(status === 'OK' ? 'good' : 'bad', status) : 'running';
  return [time(starttime), endtime ? time(endtime) : '', node, user, id ? `${type} ${id}` : type, state];
}

export const tasks = {
  title: 'Tasks',
  commands: ['status:kv NODE tasklist'],
  parts: client => [
    new Part({
      read: () => client.get('cluster/tasks'),
      show: all => [table('Tasks', ['Started', 'Ended', 'Node', 'User', 'Task', 'Status'],
        all.toSorted((one, other) => other.starttime - one.starttime).map(row), 'No tasks.')],
    }),
  ],
};

/** The log of the cluster, newest first. */

import { element, mark, table } from '../dom.mjs';
import { Part } from '../part.mjs';
import { time } from '../text.mjs';

const MOST = 500;

/** Priorities are those of syslog: smaller is worse. */
const ERROR = 3;
const WARNING = 4;

function message({ pri, msg }) {
  if (pri > WARNING) {
    return msg;
  }
  return mark(pri <= ERROR ? 'bad' : 'warn', msg);
}

/** As a table. */
export function entries(all) {
  const rows = all.map(entry => [time(entry.time), entry.node, entry.user, entry.tag, message(entry)]);
  return [table('Log', ['Time', 'Node', 'User', 'Source', 'Message'], rows, 'No log entries.')];
}

/** Whether each word is somewhere in the entry. */
export function has(entry, words) {
  const text = [entry.node, entry.user, entry.tag, entry.msg].join(' ').toLowerCase();
  return words.toLowerCase().split(/\s+/).every(word => text.includes(word));
}

/** Whether it tells only that somebody has read something through the API, as this page does. */
export function isRead({ tag, msg }) {
  return tag === 'rest' && /^([0-9]+ more, the last: )?GET /.test(msg);
}

export const log = {
  title: 'Log',
  commands: [`status:log -n ${MOST}`, 'status:log -u USER'],
  parts: client => {
    const words = element('input', { type: 'search', input: () => part.show() });
    const part = new Part({
      controls: [element('label', {}, element('span', {}, 'Filter'), words)],
      read: () => client.get(`cluster/log?max=${MOST}`),
      show: all => entries(all.filter(entry => has(entry, words.value))),
    });
    return [part];
  },
};

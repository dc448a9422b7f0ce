/** Which view the address names: `#/nodes`. */

import { fencing } from './views/fencing.mjs';
import { log } from './views/log.mjs';
import { nodes } from './views/nodes.mjs';
import { quorum } from './views/quorum.mjs';
import { services } from './views/services.mjs';
import { summary } from './views/summary.mjs';
import { tasks } from './views/tasks.mjs';

/**
 * In the order of the menu. `commands` show the same in the shell; `parts` makes the parts of the view.
 */
export const VIEWS = { summary, quorum, nodes, services, fencing, log, tasks };

/** Its name; that of the first if there is no such view. */
export function route(hash) {
  const name = hash.replace(/^#\/?/, '');
  return Object.hasOwn(VIEWS, name) ? name : Object.keys(VIEWS)[0];
}

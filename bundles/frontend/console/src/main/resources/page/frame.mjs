/** What stands around each view: the menu, whose cluster it is, and the banner. */

import { element, fill, mark } from './dom.mjs';
import { VIEWS } from './route.mjs';
import { time } from './text.mjs';

const at = id => document.getElementById(id);
const menu = document.querySelector('nav');

/** Shows the menu with that view marked; without a name nobody has logged in, and there is none. */
export function showMenu(name, user) {
  menu.hidden = !name;
  at('user').hidden = !name;
  at('user').firstElementChild.textContent = user;
  fill(menu, ...Object.entries(VIEWS).map(([key, view]) =>
    element('a', { href: `#/${key}`, 'aria-current': key === name && 'page' }, view.title)));
}

/** Of `/cluster/status`: the names of the cluster and of the node that answers. */
export function showPlace(status) {
  const cluster = status.find(entry => entry.type === 'cluster');
  const local = status.find(entry => entry.local);
  at('cluster').textContent = cluster?.name ?? 'No cluster';
  at('node').textContent = local ? `viewed from ${local.name}` : '';
  document.title = `${cluster?.name ?? local?.name ?? ''} – Quorate`;
  showBanner(cluster && !cluster.quorate
    ? 'This node has no quorum. Changes are refused until enough nodes are online.' : '');
}

/** What was read before stays on the page. */
export function showSilence(since) {
  showBanner(`This node is not responding. The data shown is from ${time(since / 1000)}.`);
}

export function showBanner(text) {
  fill(at('banner'), ...(text ? [mark('bad', text)] : []));
}

export function onLogout(action) {
  at('user').querySelector('button').addEventListener('click', action);
}

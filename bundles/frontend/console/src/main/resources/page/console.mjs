/** Starts the console, and keeps what it shows up to date. */

import { Client, Unreachable } from './client.mjs';
import { element } from './dom.mjs';
import { onLogout, showBanner, showMenu, showPlace, showSilence } from './frame.mjs';
import { listen, paced } from './live.mjs';
import { showLogin } from './login.mjs';
import { route, VIEWS } from './route.mjs';

const GAP_MS = 1000;
const RENEW_MS = 30 * 60 * 1000;

const place = document.getElementById('view');
const client = new Client(window.fetch.bind(window), document, () => inside && leave('Your session has expired. Log in again.'));

let inside = false;
let parts = [];
let answered = Date.now();
let stop = () => {};

/** As parts do: returns the problem if there was no answer. */
function readPlace() {
  return client.get('cluster/status').then(showPlace, problem => problem instanceof Unreachable ? problem : undefined);
}

async function read() {
  const problems = await Promise.all([readPlace(), ...parts.map(part => part.read())]);
  if (!inside) {
    return;
  }
  if (problems.some(problem => problem)) {
    showSilence(answered);
  } else {
    answered = Date.now();
  }
}

const readAgain = paced(read, GAP_MS);

/** Who hides the page needs no news. */
function follow() {
  stop();
  stop = inside && !document.hidden ? listen(readAgain) : () => {};
}

function show() {
  const name = route(location.hash);
  const view = VIEWS[name];
  showMenu(name, client.user);
  parts = view.parts(client);
  place.className = name;
  place.replaceChildren(element('h1', {}, view.title), ...parts.map(part => part.element),
    element('footer', {}, 'Shell commands: ', ...view.commands.map(command => element('code', {}, command))));
  place.focus();
  read();
}

function enter() {
  inside = true;
  show();
  follow();
}

function leave(why) {
  inside = false;
  client.logout();
  parts = [];
  follow();
  showMenu();
  showBanner('');
  showLogin(place, client, why, enter);
}

/** Tried again before the ticket ends. */
function renew() {
  if (inside) {
    client.renew().catch(() => {});
  }
}

onLogout(() => leave(''));
window.addEventListener('hashchange', () => inside && show());
document.addEventListener('visibilitychange', follow);
setInterval(renew, RENEW_MS);

if (client.user) {
  enter();
  renew();
} else {
  leave('');
}

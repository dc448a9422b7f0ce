/** Refreshes the page on the node's server-sent events. */

import { effect, signal } from '@preact/signals';
import { API } from './http';
import { refreshAll } from './query';
import { denial } from './rights';
import { expired, user } from './session';

const RECONNECT_MS = 3000;

/** Locks change constantly, and no page depends on them. */
const IGNORED = /^priv(\/lock(\/|$)|$)/;

function listen(): () => void {
  let source: EventSource;
  let retry: ReturnType<typeof setTimeout> | undefined;
  const changed = () => refreshAll('event');
  const open = () => {
    source = new EventSource(`${API}cluster/events`);
    source.addEventListener('all', changed);
    source.addEventListener('quorum', changed);
    source.addEventListener('file', (event: MessageEvent<string>) => {
      if (!IGNORED.test((JSON.parse(event.data) as { path: string }).path)) {
        changed();
      }
    });
    source.addEventListener('error', () => {
      source.close(); // browsers stop reconnecting after an HTTP error
      retry = setTimeout(open, RECONNECT_MS);
      changed();
    });
  };
  open();
  return () => {
    source.close();
    clearTimeout(retry);
  };
}

/** Listens while the page is visible, because a browser has only six connections to a server. Other users rely on polling. */
export function startLiveUpdates(): void {
  const visible = signal(!document.hidden);
  document.addEventListener('visibilitychange', () => (visible.value = !document.hidden));
  const active = () => visible.value && user.value !== '' && !expired.value;
  effect(() => {
    if (active()) {
      refreshAll('change');
    }
  });
  effect(() => (active() && !denial(['Sys.Audit', '/']) ? listen() : undefined));
}

/** Keeps noVNC connected to the display of a VM. */

import RFB from '@novnc/novnc';
import { API, ApiError, withQuery } from '../../api/http';
import { send } from '../../api/session';

/** Without a client and without an error, a connection is being opened. */
export interface Display {
  client?: RFB;
  error?: ApiError;
}

/** The pauses between attempts. They add up to about a minute, which covers a restart of the node. */
const RETRY_MS = [1000, 1000, 2000, 4000, 8000, 15_000, 30_000];

/** Runs one connection until it ends, and returns the reason that the node gave. */
async function connect(target: HTMLElement, path: string, signal: AbortSignal, onOpen: (client: RFB) => void): Promise<string> {
  const { port, ticket, password } = await send<{ port: number; ticket: string; password: string }>({
    method: 'POST',
    path: `${path}/vncproxy`,
    params: { websocket: 1 },
  });
  signal.throwIfAborted();
  const url = location.origin.replace(/^http/, 'ws') + withQuery(`${API}${path}/vncwebsocket`, { port, vncticket: ticket });
  const socket = new WebSocket(url, 'binary');
  socket.onopen = () => {
    if (signal.aborted) {
      return socket.close();
    }
    const client = new RFB(target, socket, { credentials: { password } });
    const disconnect = () => client.disconnect();
    client.scaleViewport = true;
    client.background = 'none';
    client.addEventListener('connect', () => onOpen(client));
    client.addEventListener('disconnect', () => signal.removeEventListener('abort', disconnect));
    signal.addEventListener('abort', disconnect);
  };
  return new Promise((ended) => socket.addEventListener('close', ({ reason }) => ended(reason)));
}

/** Shows the VM at an API path in `target`, and reconnects until `signal` aborts or the attempts are used up. */
export async function show(
  target: HTMLElement,
  path: string,
  signal: AbortSignal,
  report: (display: Display) => void,
): Promise<void> {
  for (let failures = 0; !signal.aborted; failures++) {
    const error = await connect(target, path, signal, (client) => {
      failures = 0;
      report({ client });
    }).then(
      (reason) => new ApiError(-1, reason || 'The connection was closed. A proxy in front of the node must allow WebSockets.'),
      (thrown) => ApiError.of(thrown),
    );
    if (signal.aborted) {
      return;
    }
    // The first failures are expected while the VM migrates or reboots.
    report(failures < 2 ? {} : { error });
    if (failures === RETRY_MS.length) {
      return;
    }
    await new Promise((resume) => setTimeout(resume, RETRY_MS[failures]));
  }
}

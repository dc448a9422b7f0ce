/** The login, and requests with its ticket. */

import { batch, signal } from '@preact/signals';
import { belowProxmox } from './host';
import { ApiError, http, type ApiRequest, type Params } from './http';

/** All ports of a host share its cookies, and a login or logout here must not affect Proxmox's interface. */
const COOKIE = belowProxmox ? 'QuorateAuthCookie' : 'PVEAuthCookie';
const ATTRIBUTES = 'Path=/; Secure; SameSite=Strict';
const UNAUTHORIZED = 401;

/** A ticket is valid for two hours. */
const RENEW_MS = 15 * 60_000;

interface Ticket {
  username: string;
  ticket: string;
  CSRFPreventionToken: string;
  NeedTFA?: number;
}

/** The parameters with which a second factor completes a login. */
export type Challenge = Params;

/** The user's ID; empty before the login. */
export const user = signal('');

/** Whether the user must log in again. The page keeps its state meanwhile. */
export const expired = signal(false);

let csrf = { ticket: '', token: '' };

function storedTicket(): string {
  const cookie = document.cookie.split('; ').find((text) => text.startsWith(`${COOKIE}=`));
  return cookie ? decodeURIComponent(cookie.slice(COOKIE.length + 1)) : '';
}

/** A ticket has the form `PVE:USER:TIME::SIGNATURE`. */
function userOf(ticket: string): string {
  return ticket.split(':')[1] ?? '';
}

function enter(reply: Ticket): void {
  document.cookie = `${COOKIE}=${encodeURIComponent(reply.ticket)}; ${ATTRIBUTES}`;
  csrf = { ticket: reply.ticket, token: reply.CSRFPreventionToken };
  if (user.value && user.value !== reply.username) {
    location.reload(); // discards the previous user's data
    return;
  }
  batch(() => {
    user.value = reply.username;
    expired.value = false;
  });
}

function createTicket(params: Params): Promise<Ticket> {
  return http<Ticket>({ method: 'POST', path: 'access/ticket', params });
}

/** Logs in. Returns a challenge for {@link completeLogin} if the user has a second factor. */
export async function login(username: string, realm: string, password: string): Promise<Challenge | undefined> {
  const reply = await createTicket({ username, realm, password });
  if (reply.NeedTFA) {
    return { username: reply.username, 'tfa-challenge': reply.ticket };
  }
  enter(reply);
  return undefined;
}

/** Completes a login with a TOTP code or a recovery key. */
export async function completeLogin(challenge: Challenge, code: string): Promise<void> {
  enter(await createTicket({ ...challenge, password: code }));
}

/** Removes the ticket, and reloads the page to discard all data. */
export function logout(): void {
  document.cookie = `${COOKIE}=; ${ATTRIBUTES}; Max-Age=0`;
  location.reload();
}

async function renew(): Promise<void> {
  const ticket = storedTicket();
  if (!ticket) {
    throw new ApiError(UNAUTHORIZED, 'The session has ended.');
  }
  const reply = await createTicket({ username: userOf(ticket), password: ticket });
  if (storedTicket()) {
    enter(reply); // unless another tab has logged out meanwhile
  }
}

/** Continues the session of an earlier page load, and renews the ticket from now on. */
export function resumeSession(): void {
  user.value = userOf(storedTicket());
  const renewQuietly = () => {
    if (user.value && !expired.value) {
      renew().catch(() => undefined); // the next request reports the problem
    }
  };
  renewQuietly();
  setInterval(renewQuietly, RENEW_MS);
}

/** Sends a request as the user, and returns its `data`. Throws {@link ApiError}. */
export async function send<T>(request: ApiRequest): Promise<T> {
  try {
    if (request.method === 'GET') {
      return await http<T>(request);
    }
    if (!csrf.ticket || csrf.ticket !== storedTicket()) {
      await renew(); // the token belongs to one ticket, and another tab may have replaced that
    }
    return await http<T>(request, { CSRFPreventionToken: csrf.token });
  } catch (thrown) {
    if (ApiError.of(thrown).status === UNAUTHORIZED && user.value) {
      expired.value = true;
    }
    throw thrown;
  }
}

/** Reads a path once. Pages use `useQuery` instead, which stays current. */
export function get<T>(path: string, params?: Params): Promise<T> {
  return send<T>({ method: 'GET', path, params });
}

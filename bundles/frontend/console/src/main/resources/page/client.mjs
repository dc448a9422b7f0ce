/** Asks the API, as whoever has logged in. */

import { forget, keep, ticket, userOf } from './ticket.mjs';

const API = '/api2/json/';
const NOT_KNOWN = 401;

/** Who is asked may ask another node for its answer to a change. */
const PATIENCE_MS = { GET: 10_000, POST: 90_000 };

/** The API refuses. The message is for people. */
export class Refused extends Error {
  constructor(status, { message, errors }) {
    const details = Object.entries(errors ?? {}).map(([name, text]) => `${name} ${text}`);
    super([message ?? `status ${status}`, ...details].join(' '));
    this.status = status;
  }
}

/** There was no answer, or one that is not of the API. */
export class Unreachable extends Error {}

export class Client {
  #fetch;
  #jar;
  #unknown;
  #asked = new Map();
  #token = { ticket: '', text: '' };

  /** `jar` is the document, whose cookie has the ticket; `unknown` is called when the API does not know it any more. */
  constructor(fetch, jar, unknown) {
    this.#fetch = fetch;
    this.#jar = jar;
    this.#unknown = unknown;
  }

  /** Empty if nobody has logged in. */
  get user() {
    return userOf(ticket(this.#jar));
  }

  /** Returns a challenge for `completeLogin` if the user must also present a second factor. */
  async login(username, realm, password) {
    const answer = await this.#call('POST', 'access/ticket', { username, realm, password });
    if (answer.NeedTFA) {
      return { username: answer.username, 'tfa-challenge': answer.ticket };
    }
    this.#enter(answer);
    return undefined;
  }

  /** `code` is a TOTP code or a recovery key; the API distinguishes them by their form. */
  async completeLogin(challenge, code) {
    this.#enter(await this.#call('POST', 'access/ticket', { ...challenge, password: code }));
  }

  /** A ticket is good for two hours, and until then for a new one. Who has logged out meanwhile stays out. */
  async renew() {
    const password = ticket(this.#jar);
    const answer = await this.#known(() => this.#call('POST', 'access/ticket', { username: userOf(password), password }));
    if (ticket(this.#jar) === password) {
      this.#enter(answer);
    }
  }

  #enter(answer) {
    keep(this.#jar, answer.ticket);
    this.#token = { ticket: answer.ticket, text: answer.CSRFPreventionToken };
  }

  logout() {
    forget(this.#jar);
    this.#token = { ticket: '', text: '' };
  }

  /** Parts of a view that ask the same at the same time get the same answer. */
  get(path) {
    if (!this.#asked.has(path)) {
      this.#asked.set(path, this.#known(() => this.#call('GET', path)).finally(() => this.#asked.delete(path)));
    }
    return this.#asked.get(path);
  }

  /** Changes something. That needs the token of the very ticket in the cookie, which another tab may have renewed. */
  async post(path, parameters) {
    if (this.#token.ticket !== ticket(this.#jar)) {
      await this.renew();
    }
    return this.#known(() => this.#call('POST', path, parameters, { CSRFPreventionToken: this.#token.text }));
  }

  async #known(request) {
    try {
      return await request();
    } catch (problem) {
      if (problem.status === NOT_KNOWN) {
        this.#unknown();
      }
      throw problem;
    }
  }

  async #call(method, path, parameters, headers = {}) {
    const body = parameters && new URLSearchParams(parameters);
    let response;
    let answer;
    try {
      response = await this.#fetch(API + path, { method, headers, body, signal: AbortSignal.timeout(PATIENCE_MS[method]) });
      answer = await response.json();
    } catch (problem) {
      throw new Unreachable('the node is not responding', { cause: problem });
    }
    if (!response.ok) {
      throw new Refused(response.status, answer);
    }
    return answer.data;
  }
}

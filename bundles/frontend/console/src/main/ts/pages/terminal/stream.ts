/** The client of a terminal session. Offsets make each request repeatable, so a lost response neither drops nor doubles bytes. */

import { fromBase64, toBase64 } from '../../api/base64';
import { ApiError, NO_RESPONSE, type ApiRequest } from '../../api/http';

export interface Size {
  columns: number;
  rows: number;
}

export interface StreamHost {
  send<T>(request: ApiRequest): Promise<T>;
  /** Shows output. The next part is requested when this has finished. */
  show(bytes: Uint8Array): Promise<void>;
  /** Whether the user can see the terminal. Only then does it occupy one of the browser's six connections. */
  isWatched(): boolean;
  /** Reports why a request is being repeated; empty when one has succeeded again. */
  onTrouble(problem: string): void;
  /** Called once, when the session has ended for another reason than `close`. */
  onEnd(reason: string): void;
}

/** While a node adds the routes of a plugin, all requests wait for the running ones, so a poll must be short. */
const WAIT_SECONDS = 4;
const MAX_INPUT_BYTES = 32 * 1024;
const UNWATCHED_PAUSE_MS = 10_000;
const RETRY_MS = 2000;

/** The node closes a session after this time without a request. */
const GIVE_UP_MS = 120_000;

/** No response, an expired login, a restarting API, and an unreachable node. */
const TEMPORARY = [NO_RESPONSE, 401, 503, 595];
const NOT_FOUND = 404;
const CLOSED = 409;

export class Stream {
  private open = true;
  private sending = false;
  private unsent = new Uint8Array();
  private accepted = 0;
  private size?: Size;
  private resume?: () => void;

  /** Starts to read the session at `path`. */
  constructor(
    private readonly path: string,
    private readonly host: StreamHost,
  ) {
    this.receive().catch((thrown: unknown) => this.fail(ApiError.of(thrown)));
  }

  write(bytes: Uint8Array): void {
    const all = new Uint8Array(this.unsent.length + bytes.length);
    all.set(this.unsent);
    all.set(bytes, this.unsent.length);
    this.unsent = all;
    void this.flush();
  }

  resize(size: Size): void {
    this.size = size;
    void this.flush();
  }

  /** Reads at once if the terminal was not watched. */
  wake(): void {
    this.resume?.();
  }

  close(): void {
    if (this.open) {
      this.open = false;
      this.wake();
      // If this fails, the node closes the session as abandoned.
      this.host.send({ method: 'DELETE', path: this.path }).catch(() => undefined);
    }
  }

  private async receive(): Promise<void> {
    for (let offset = 0; this.open;) {
      const wait = this.host.isWatched() ? WAIT_SECONDS : 0;
      const reply = await this.request<{ data: string; offset: number; end?: string }>('GET', 'output', { offset, wait });
      offset = reply.offset;
      if (reply.data && this.open) {
        await this.host.show(fromBase64(reply.data));
      }
      if (reply.end) {
        this.end(reply.end);
      } else if (!this.host.isWatched()) {
        await new Promise<void>((resume) => {
          this.resume = resume;
          setTimeout(resume, reply.data ? RETRY_MS : UNWATCHED_PAUSE_MS);
        });
      }
    }
  }

  /** Sends one request at a time, which keeps the input in order. */
  private async flush(): Promise<void> {
    if (this.sending) {
      return;
    }
    this.sending = true;
    try {
      while (this.open && (this.size || this.unsent.length > 0)) {
        await (this.size ? this.sendSize(this.size) : this.sendInput());
      }
    } catch (thrown) {
      const error = ApiError.of(thrown);
      if (error.status !== CLOSED) {
        this.fail(error); // otherwise the reason follows the last output
      }
    } finally {
      this.sending = false;
    }
  }

  private async sendSize(size: Size): Promise<void> {
    this.size = undefined;
    await this.request('PUT', 'size', { ...size });
  }

  private async sendInput(): Promise<void> {
    const data = toBase64(this.unsent.subarray(0, MAX_INPUT_BYTES));
    const { offset } = await this.request<{ offset: number }>('POST', 'input', { offset: this.accepted, data });
    this.unsent = this.unsent.subarray(offset - this.accepted);
    this.accepted = offset;
  }

  private async request<T>(method: ApiRequest['method'], part: string, params: ApiRequest['params']): Promise<T> {
    for (let waited = 0; ; waited += RETRY_MS) {
      try {
        const reply = await this.host.send<T>({ method, path: `${this.path}/${part}`, params });
        if (waited > 0 && this.open) {
          this.host.onTrouble('');
        }
        return reply;
      } catch (thrown) {
        const error = ApiError.of(thrown);
        if (!this.open || !TEMPORARY.includes(error.status) || error.featureAbsent || waited >= GIVE_UP_MS) {
          throw error;
        }
        this.host.onTrouble(describe(error));
        await new Promise((resume) => setTimeout(resume, RETRY_MS));
        if (!this.open) {
          throw error;
        }
      }
    }
  }

  private fail(error: ApiError): void {
    this.end(describe(error));
  }

  private end(reason: string): void {
    if (this.open) {
      this.close();
      this.host.onEnd(reason);
    }
  }
}

function describe({ status, message }: ApiError): string {
  if (status === NOT_FOUND) {
    return 'the node has closed the session, or has restarted';
  }
  return status === NO_RESPONSE ? 'the node is not responding' : message;
}

/** HTTP requests to the REST API, without a session. */

import { postFile, type Transfer } from './transfer';

export const API = '/api2/json/';

export type Method = 'GET' | 'POST' | 'PUT' | 'DELETE';
export type Params = Record<string, string | string[] | number | undefined>;

export interface ApiRequest {
  method: Method;
  /** Relative to `/api2/json/`; build it with {@link route}. */
  path: string;
  /** An undefined value is not sent, and an array repeats its parameter. */
  params?: Params;
  /** A file to send as the body. The parameters then go into the query. */
  upload?: Blob;
  /** A file to send after the parameters in a multipart form, without a timeout. */
  transfer?: Transfer;
}

/** The status of an {@link ApiError} if the node did not respond. */
export const NO_RESPONSE = 0;

/** A failed request. `errors` has the problem of each invalid parameter. */
export class ApiError extends Error {
  constructor(
    readonly status: number,
    message: string,
    readonly errors: Record<string, string> = {},
  ) {
    super(message);
  }

  /** Whether the route belongs to a feature that the node does not run. A broken service has the same status, but another message. */
  get featureAbsent(): boolean {
    return this.status === 503 && /^the feature \S+ is not running /.test(this.message);
  }

  /** Converts anything that was thrown. */
  static of(thrown: unknown): ApiError {
    return thrown instanceof ApiError ? thrown : new ApiError(-1, thrown instanceof Error ? thrown.message : String(thrown));
  }
}

/** Builds a path from a template, and URL-encodes each value. */
export function route(parts: TemplateStringsArray, ...values: (string | number)[]): string {
  return String.raw({ raw: parts }, ...values.map(encodeURIComponent));
}

/** Returns the parameters that have a value. */
export function entriesOf(params: Params = {}): [string, string][] {
  return Object.entries(params).flatMap(([name, value]) =>
    [value ?? []].flat().map((one): [string, string] => [name, String(one)]),
  );
}

/** Appends parameters to a path. */
export function withQuery(path: string, params?: Params): string {
  const query = new URLSearchParams(entriesOf(params)).toString();
  return query ? `${path}${path.includes('?') ? '&' : '?'}${query}` : path;
}

/** A change may be forwarded to another node, which has 90 seconds to respond. */
const TIMEOUT_MS = { read: 30_000, change: 100_000 };

/** DELETE usually has its parameters in the query, but a password must not be part of a URL. */
function hasSecret(method: Method, params: Params = {}): boolean {
  return method === 'DELETE' && params.password !== undefined;
}

/** Sends a request and returns its `data`. Throws {@link ApiError}. */
export async function http<T>(
  { method, path, params, upload, transfer }: ApiRequest,
  headers: Record<string, string> = {},
): Promise<T> {
  const isForm = !upload && (method === 'POST' || method === 'PUT' || hasSecret(method, params));
  let response: Response;
  let reply: { data: T; message?: string; errors?: Record<string, string> };
  try {
    response = transfer
      ? await postFile(API + path, headers, entriesOf(params), transfer)
      : await fetch(API + (isForm ? path : withQuery(path, params)), {
          method,
          headers: upload ? { ...headers, 'Content-Type': 'application/octet-stream' } : headers,
          body: isForm ? new URLSearchParams(entriesOf(params)) : upload,
          keepalive: method === 'DELETE', // a closing tab ends its terminals
          signal: AbortSignal.timeout(method === 'GET' ? TIMEOUT_MS.read : TIMEOUT_MS.change),
        });
  } catch {
    const caveat = method === 'GET' ? '' : ' The change may still have been made; check before you repeat it.';
    throw new ApiError(NO_RESPONSE, `The node is not responding.${caveat}`);
  }
  try {
    reply = (await response.json()) as typeof reply;
  } catch {
    const problem =
      response.status === 503 ? 'The API is starting or stopping; try again.' : `Unexpected response: HTTP ${response.status}.`;
    throw new ApiError(response.status, problem);
  }
  if (!response.ok) {
    throw new ApiError(response.status, reply.message?.trim() ?? `HTTP ${response.status}`, reply.errors);
  }
  return reply.data;
}

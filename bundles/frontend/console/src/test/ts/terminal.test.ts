import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { ApiError, type ApiRequest } from '../../main/ts/api/http';
import { Stream } from '../../main/ts/pages/terminal/stream';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Opens a stream whose requests the test answers. */
function open(watched = true) {
  const pending: { request: ApiRequest; resolve: (reply: unknown) => void; reject: (error: ApiError) => void }[] = [];
  const seen = { bytes: [] as number[], troubles: [] as string[], ends: [] as string[], watched };
  const stream = new Stream('s', {
    send: <T>(request: ApiRequest) =>
      new Promise<T>((resolve, reject) => pending.push({ request, resolve: (reply) => resolve(reply as T), reject })),
    show: (bytes) => Promise.resolve(void seen.bytes.push(...bytes)),
    isWatched: () => seen.watched,
    onTrouble: (problem) => seen.troubles.push(problem),
    onEnd: (reason) => seen.ends.push(reason),
  });
  /** Answers the pending request with this method, and returns its parameters. */
  const answer = async (method: string, reply: unknown) => {
    const index = pending.findIndex(({ request }) => request.method === method);
    const { request, resolve, reject } = pending.splice(index, 1)[0]!;
    expect(request.method).toBe(method);
    (reply instanceof ApiError ? reject : resolve)(reply as ApiError);
    await vi.advanceTimersByTimeAsync(0);
    return request.params;
  };
  return { stream, seen, answer, methods: () => pending.map(({ request }) => request.method) };
}

const bytesOf = (text: string) => new TextEncoder().encode(text);

test('output stays bytes, and the end follows the last of them', async () => {
  const { seen, answer, methods } = open();
  await answer('GET', { data: btoa('\xe2\x82'), offset: 2 });
  expect(await answer('GET', { data: btoa('\xac'), offset: 3, end: 'exited' })).toEqual({ offset: 2, wait: 4 });
  expect(seen).toMatchObject({ bytes: [...bytesOf('€')], ends: ['exited'] });
  expect(methods()).toEqual(['DELETE']);
});

test('input keeps its order through a lost response and a full buffer', async () => {
  const { stream, seen, answer, methods } = open();
  stream.write(bytesOf('ab'));
  stream.write(bytesOf('cd'));
  expect(methods()).toEqual(['GET', 'POST']);
  await answer('POST', new ApiError(0, 'lost'));
  await vi.advanceTimersByTimeAsync(2000);
  expect(await answer('POST', { offset: 1 })).toEqual({ offset: 0, data: btoa('ab') });
  expect(await answer('POST', { offset: 4 })).toEqual({ offset: 1, data: btoa('bcd') });
  expect(seen.troubles).toEqual(['the node is not responding', '']);
  expect(methods()).toEqual(['GET']);
});

test('an unwatched terminal holds no connection until it is shown', async () => {
  const { stream, seen, answer, methods } = open(false);
  expect(await answer('GET', { data: '', offset: 0 })).toEqual({ offset: 0, wait: 0 });
  expect(methods()).toEqual([]);
  seen.watched = true;
  stream.wake();
  await vi.advanceTimersByTimeAsync(0);
  expect(await answer('GET', { data: '', offset: 0 })).toEqual({ offset: 0, wait: 4 });
});

test('a refusal ends the stream at once, an outage after two minutes', async () => {
  const refused = open();
  await refused.answer('GET', new ApiError(403, 'revoked'));
  expect(refused.seen.ends).toEqual(['revoked']);

  const { seen, answer } = open();
  for (let attempt = 0; attempt <= 60; attempt++) {
    expect(seen.ends).toEqual([]);
    await answer('GET', new ApiError(595, 'n2 is offline'));
    await vi.advanceTimersByTimeAsync(2000);
  }
  expect(seen.ends).toEqual(['n2 is offline']);
});

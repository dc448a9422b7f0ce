/** Reads that stay current. Components that ask for the same path share one request. */

import { signal, type Signal } from '@preact/signals';
import { useEffect, useMemo } from 'preact/hooks';
import { ApiError } from './http';
import { expired, get } from './session';

/** The last data that was read, and the error of the last attempt. Both are undefined until the first response. */
export interface Query<T> {
  data?: T;
  error?: ApiError;
}

export interface QueryOptions {
  /** Seconds between reads, for data that changes without an event; 0 for none. Default: 10. */
  seconds?: number;
  /** Whether events cause a read. Default: true. */
  events?: boolean;
}

/** Events cause at most one read of a path in this time. */
const MIN_GAP_MS = 1000;

/** A slow read is followed by a proportionally longer pause, so that open consoles cannot keep a node busy. */
const GAP_FACTOR = 3;

const entries = new Map<string, Entry>();

class Entry {
  readonly state: Signal<Query<unknown>> = signal({});
  users = 0;
  private busy = false;
  private again?: 'now' | 'later';
  private earliest = 0;
  private due = Infinity;
  private timer?: ReturnType<typeof setTimeout>;

  constructor(
    private readonly path: string,
    readonly options: Required<QueryOptions>,
  ) {}

  refresh(when: 'now' | 'later'): void {
    if (this.busy) {
      this.again = this.again === 'now' ? 'now' : when;
    } else {
      this.schedule(when === 'now' ? 0 : this.earliest);
    }
  }

  private schedule(time: number): void {
    if (time < this.due && this.users > 0) {
      clearTimeout(this.timer);
      this.due = time;
      this.timer = setTimeout(() => void this.read(), Math.max(0, time - performance.now()));
    }
  }

  private async read(): Promise<void> {
    this.due = Infinity;
    const { data, error } = this.state.peek();
    if (this.users === 0 || expired.peek() || (document.hidden && (data !== undefined || error))) {
      return; // live.ts refreshes everything when the page is usable again
    }
    this.busy = true;
    const start = performance.now();
    try {
      this.state.value = { data: await get(this.path) };
    } catch (thrown) {
      const failure = ApiError.of(thrown);
      const gone = failure.status === 403 || failure.status === 404 || failure.featureAbsent;
      this.state.value = { data: gone ? undefined : data, error: failure };
    }
    const end = performance.now();
    this.busy = false;
    this.earliest = end + Math.min(10_000, Math.max(MIN_GAP_MS, GAP_FACTOR * (end - start)));
    const again = this.again;
    this.again = undefined;
    if (again) {
      this.refresh(again);
    } else if (this.options.seconds > 0) {
      this.schedule(end + this.options.seconds * 1000);
    }
  }
}

/** Reads everything on the screen again: all at once after the user's own change, or paced after an event. */
export function refreshAll(cause: 'change' | 'event'): void {
  for (const entry of entries.values()) {
    if (cause === 'change' || entry.options.events) {
      entry.refresh(cause === 'change' ? 'now' : 'later');
    }
  }
}

function entryOf(key: string, create: () => Entry): Entry {
  const entry = entries.get(key) ?? create();
  entries.set(key, entry);
  return entry;
}

/** Reads a path and keeps it current while the component is shown. A null path reads nothing. */
export function useQuery<T>(path: string | null, { seconds = 10, events = true }: QueryOptions = {}): Query<T> {
  const key = `${seconds} ${events} ${path}`;
  const entry = useMemo(
    () => (path === null ? undefined : entryOf(key, () => new Entry(path, { seconds, events }))),
    [key, path, seconds, events],
  );
  useEffect(() => {
    if (!entry) {
      return undefined;
    }
    entries.set(key, entry);
    if (entry.users++ === 0) {
      entry.refresh('now');
    }
    return () => {
      entry.users--;
      // The next page may be about to use the entry; its effects run after this one.
      setTimeout(() => entry.users === 0 && entries.get(key) === entry && entries.delete(key), MIN_GAP_MS);
    };
  }, [entry, key]);
  return (entry?.state.value ?? {}) as Query<T>;
}

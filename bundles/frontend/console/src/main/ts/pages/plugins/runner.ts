/** Runs the module of a plugin's panel, and contains its failures. docs/plugins/console-panel.md states the contract. */

import type { Method, Params } from '../../api/http';

type Listener = () => unknown;

/** What the console offers to a panel. Members can be added, but not changed. */
export interface PanelContext {
  user: string;
  request: (method: Method, path: string, params?: Params) => Promise<unknown>;
  onChange: (listener: Listener) => void;
}

interface Host<E> extends Omit<PanelContext, 'onChange'> {
  element: E;
  load: () => Promise<{ default?: unknown }>;
  /** Receives the current problem once the panel has started; empty if it has none. */
  report: (problem: string) => void;
}

export interface RunningPanel {
  /** Calls the panel's change listeners. */
  notify: () => void;
  stop: () => void;
}

function messageOf(thrown: unknown): string {
  return thrown instanceof Error ? thrown.message : String(thrown);
}

export function runPanel<E>({ element, load, report, user, request }: Host<E>): RunningPanel {
  const listeners = new Map<Listener, { busy: boolean; again: boolean; problem: string }>();
  let failure: string | undefined; // undefined until the panel has started or failed
  let stopped = false;

  const publish = () => {
    if (!stopped && failure !== undefined) {
      report(failure || ([...listeners.values()].find(({ problem }) => problem)?.problem ?? ''));
    }
  };

  const call = async (listener: Listener) => {
    const state = listeners.get(listener);
    if (!state || stopped || failure) {
      return;
    }
    state.again = state.busy;
    if (state.busy) {
      return;
    }
    state.busy = true;
    try {
      await listener();
      state.problem = '';
    } catch (thrown) {
      state.problem = `The panel cannot be refreshed: ${messageOf(thrown)}`;
    }
    state.busy = false;
    publish();
    if (state.again) {
      await call(listener);
    }
  };

  const onChange = (listener: Listener) => {
    listeners.set(listener, { busy: false, again: false, problem: '' });
    queueMicrotask(() => void call(listener));
  };

  const start = async (): Promise<unknown> => {
    let step = 'be loaded';
    try {
      const { default: mount } = await load();
      if (typeof mount !== 'function') {
        throw new Error('its module must export a function as default');
      }
      step = 'start';
      const context: PanelContext = { user, request, onChange };
      const cleanup = stopped ? undefined : await (mount as (element: E, context: PanelContext) => unknown)(element, context);
      failure = '';
      return cleanup;
    } catch (thrown) {
      failure = `The panel cannot ${step}: ${messageOf(thrown)}`;
      return undefined;
    } finally {
      publish();
    }
  };
  const started = start();

  return {
    notify: () => [...listeners.keys()].forEach((listener) => void call(listener)),
    stop: () => {
      stopped = true;
      started
        .then((cleanup) => (typeof cleanup === 'function' ? (cleanup as Listener)() : undefined))
        .catch((thrown) => console.warn('The cleanup of a panel failed:', thrown));
    },
  };
}

import { expect, test, vi } from 'vitest';
import { runPanel, type PanelContext } from '../../main/ts/pages/plugins/runner';
import { pluginsOf, problemOfJar } from '../../main/ts/pages/plugins/status';

function verdict(...nodes: string[]) {
  const rows = nodes.map((text, index) => {
    const [state, version = '1.0.0'] = text.split(' ');
    return { name: 'a', node: `n${index + 1}`, state, version, source: 'cluster', detail: '' };
  });
  return pluginsOf(rows).map((plugin) => `${plugin.tone}: ${plugin.verdict}`)[0];
}

test('the verdict names the nodes on which a plugin is not active', () => {
  expect(verdict('active', 'active')).toBe('good: Version 1.0.0 is active on 2 nodes.');
  expect(verdict('active', 'active 2.0.0')).toBe('warn: The nodes run different versions: 1.0.0 and 2.0.0.');
  expect(verdict('active', 'pending')).toBe('warn: The plugin is pending on n2.');
  expect(verdict('faulty', 'offline', 'faulty')).toBe('bad: The plugin is faulty on n1 and n3; offline on n2.');
});

test('a missing, empty or oversized file is refused before the upload', () => {
  expect(problemOfJar(undefined)).toContain('Select');
  expect(problemOfJar({ name: 'a.jar', size: 0 })).toBe('a.jar is empty.');
  expect(problemOfJar({ name: 'a.jar', size: 2 ** 26 })).toBe('');
  expect(problemOfJar({ name: 'a.jar', size: 2 ** 26 + 1 })).toContain('64 MiB');
});

type Mount = (element: string, context: PanelContext) => unknown;

function run(load: () => Promise<{ default?: Mount }>) {
  const reports: string[] = [];
  const panel = runPanel({ element: 'box', load, report: (one) => reports.push(one), user: 'a@pve', request: vi.fn() });
  return { ...panel, reports, shows: (problem: string) => expect.poll(() => reports.at(-1)).toBe(problem) };
}

test('a module that is missing, has no function, or throws is reported', async () => {
  await run(() => Promise.reject(new Error('404'))).shows('The panel cannot be loaded: 404');
  await run(async () => ({})).shows('The panel cannot be loaded: its module must export a function as default');
  await run(async () => ({ default: () => Promise.reject('oops') })).shows('The panel cannot start: oops');
});

test('a listener is called at once, and its failure is shown until it succeeds', async () => {
  const listener = vi.fn().mockRejectedValueOnce(new Error('no quorum'));
  const panel = run(async () => ({ default: (_, context) => context.onChange(listener) }));
  await panel.shows('The panel cannot be refreshed: no quorum');
  panel.notify();
  await panel.shows('');
  expect(listener).toHaveBeenCalledTimes(2);
});

test('changes during a slow call cause one more call, and none follows the stop', async () => {
  let finish: (value: unknown) => void;
  const listener = vi.fn().mockReturnValueOnce(new Promise((done) => (finish = done)));
  const panel = run(async () => ({ default: (_, context) => context.onChange(listener) }));
  await panel.shows('');
  panel.notify();
  panel.notify();
  expect(listener).toHaveBeenCalledTimes(1);
  finish(undefined);
  await expect.poll(() => listener.mock.calls.length).toBe(2);
  panel.stop();
  panel.notify();
  expect(listener).toHaveBeenCalledTimes(2);
});

test('a panel that is left while it starts is cleaned up afterwards', async () => {
  const cleanup = vi.fn();
  const panel = run(async () => ({
    default: async () => {
      panel.stop();
      return cleanup;
    },
  }));
  await expect.poll(() => cleanup.mock.calls.length).toBe(1);
  expect(panel.reports).toEqual([]);
});

/** Tasks, which are identified by a UPID: `UPID:NODE:PID:PSTART:START:TYPE:ID:USER:`. */

import type { ItemOf } from './routes';

export type Task = ItemOf<'GET nodes/{node}/tasks'>;

const ACTIONS: Record<string, string> = {
  start: 'Start',
  stop: 'Stop',
  shutdown: 'Shut down',
  reboot: 'Reboot',
  reset: 'Reset',
  suspend: 'Pause',
  resume: 'Resume',
  create: 'Create',
  destroy: 'Destroy',
  config: 'Configure',
  migrate: 'Migrate',
  igrate: 'Migrate',
  clone: 'Clone',
  move: 'Move a disk of',
  restore: 'Restore',
  template: 'Create a template from',
};

const NAMES: Record<string, string> = {
  clustercreate: 'Create the cluster',
  clusterjoin: 'Join a cluster',
  clusterleave: 'Leave the cluster',
  clusterleavecheck: 'Check before leaving',
  imgcopy: 'Store an upload',
  migrateall: 'Migrate all guests',
  resize: 'Resize a disk',
  vncproxy: 'Show a screen',
  vzdump: 'Back up',
  verify: 'Verify backup',
  plugininstall: 'Install a plugin',
  pluginrollback: 'Roll back a plugin',
  pluginremove: 'Remove a plugin',
};

export function isUpid(value: unknown): value is string {
  return typeof value === 'string' && value.startsWith('UPID:');
}

export function nodeOfTask(upid: string): string {
  return upid.split(':')[1] ?? '';
}

/** Returns the user who has stopped a task, from its exit status. */
export function stopperOf(exit: string | undefined): string | undefined {
  return /^stopped by (\S+)$/.exec(exit ?? '')?.[1];
}

/** Names what a task does, such as "Migrate VM 100". */
export function describeTask({ type, id }: Pick<Task, 'type' | 'id'>): string {
  if (Object.hasOwn(NAMES, type)) {
    return id ? `${NAMES[type]} (${id})` : NAMES[type]!;
  }
  const [, program, action = ''] = /^(qm|vz|ha)(.+)$/.exec(type) ?? [];
  const kind = { qm: 'VM', vz: 'container', ha: 'HA resource' }[program ?? ''];
  return (Object.hasOwn(ACTIONS, action) ? `${ACTIONS[action]} ${kind} ${id ?? ''}` : `${type} ${id ?? ''}`).trim();
}

/** Returns the progress that the last line of a log reports, in percent. */
export function progressOf(lines: string[]): number | undefined {
  const last = lines.at(-1) ?? '';
  const memory = /([\d.]+) MiB of ([\d.]+) MiB remain/.exec(last);
  const step = /\((\d+) of (\d+)\)$/.exec(last);
  if (step) {
    return (100 * (Number(step[1]) - 1)) / Number(step[2]);
  }
  const percent = memory ? 100 * (1 - Number(memory[1]) / Number(memory[2])) : Number(/([\d.]+) ?%/.exec(last)?.[1]);
  return Number.isFinite(percent) ? Math.max(0, Math.min(100, percent)) : undefined;
}

import { expect, test } from 'vitest';
import { describeSelection, formOf, parametersOf, summarize, type GuestState, type Job } from '../../main/ts/pages/backup/jobs';

const job = (keys: object) => ({ id: 'a', type: 'vzdump', digest: '', schedule: 'daily', ...keys }) as Job;

test('an unchanged form sends nothing, and a new selection replaces the old one', () => {
  const initial = formOf(job({ all: 1, exclude: '100,101', 'prune-backups': { 'keep-weekly': 2, 'keep-last': 3 } }));
  expect(parametersOf(initial, initial)).toEqual({});
  const { exclude, ...others } = initial;
  expect(exclude).toBe('100,101');
  expect(parametersOf(initial, { ...others, selection: 'pool', pool: 'web', 'keep-weekly': '' })).toEqual({
    pool: 'web',
    'prune-backups': 'keep-last=3',
    delete: 'all,exclude',
  });
});

test('the retention of the storage also replaces maxfiles', () => {
  const initial = formOf(job({ vmid: '100', maxfiles: 2 }));
  expect(initial).toMatchObject({ retention: 'counts', 'keep-last': '2' });
  expect(parametersOf(initial, { ...initial, retention: 'storage' })).toEqual({ delete: 'maxfiles,prune-backups' });
});

test('a job is summarized by its most urgent guest', () => {
  const guests = ['ok', 'failed', 'ok'].map((state) => ({ state }) as GuestState);
  expect(summarize(guests)).toEqual({ text: '1 failed, 2 backed up', tone: 'bad' });
  expect(describeSelection(job({ exclude: '100,101', node: 'n1' }))).toBe('All except 100, 101 on n1');
});

/** Starts the shared cluster. With QUORATE_DEMO, the cluster in that directory is reused and left running. */

import { existsSync } from 'node:fs';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { networkInterfaces, tmpdir } from 'node:os';
import { join } from 'node:path';
import { AUDITOR, cluster, QUORATE, run, until } from './nodes';

async function prepare(directory: string): Promise<void> {
  const n1 = cluster.node();
  await n1.shell('ha:remove --keep-running vm:100');
  await n1.program('pveum', 'user', 'add', AUDITOR.user);
  await n1.shell(`pveum:passwd ${AUDITOR.user}`, `${AUDITOR.password}\n`);
  await n1.program('pveum', 'acl', 'modify', '/', '--users', AUDITOR.user, '--roles', 'PVEAuditor');

  const file = join(directory, 'two-links.conf');
  const config = await readFile(join(n1.home, 'etc/corosync.conf'), 'utf8');
  await writeFile(
    file,
    config
      .replace(/config_version: (\d+)/, (_, version) => `config_version: ${Number(version) + 1}`)
      // A longer timeout than the demo's keeps a busy machine from breaking the ring.
      .replace(/token: \d+/, 'token: 3000')
      .replace(/^( *)ring0_addr: 127\.\d+(\S+)$/gm, '$&\n$1ring1_addr: 127.250$2'),
  );
  await n1.shell(`config:apply ${file}`);
  await until('link 1 is configured', () => cluster.address('n3', 1));
}

export default async function setup(): Promise<() => Promise<void>> {
  if (Object.keys(networkInterfaces()).some((name) => name !== 'lo')) {
    throw new Error('These tests change packet filters, so they need their own network namespace; run "npm run test:browser".');
  }
  const keep = process.env.QUORATE_DEMO !== undefined;
  const directory = (process.env.QUORATE_DEMO ??= await mkdtemp(join(tmpdir(), 'console-')));
  // The system shell reads its profile from user.home, and must not depend on the machine's root user.
  process.env.QUORATE_JAVA_OPTS = `${process.env.QUORATE_JAVA_OPTS ?? ''} -Duser.home=${directory}`;
  // These short-lived nodes would spend more time in the optimizing compiler than it saves.
  process.env.QUORATE_JAVA_OPTS += ' -XX:TieredStopAtLevel=1';
  const stop = async () => {
    if (!keep) {
      await run(QUORATE, ['demo', '--stop', '--dir', directory]);
      await rm(directory, { recursive: true });
    }
  };
  if (!existsSync(join(directory, 'n1'))) {
    try {
      await run(QUORATE, ['demo', '--dir', directory, '--transport', 'knet', '--guests', '--no-mount', '--detach']);
      await prepare(directory);
    } catch (error) {
      await stop();
      throw error;
    }
  }
  return stop;
}

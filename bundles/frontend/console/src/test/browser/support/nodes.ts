/** The node processes that the browser tests use. */

import { execFile } from 'node:child_process';
import { readFile } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

export const QUORATE = join(process.env.QUORATE_DISTRIBUTION ?? resolve('../../../distribution/target/quorate'), 'bin/quorate');

/** Runs a program and returns its output. Rejects if its exit code is not 0. */
export function run(program: string, args: string[], input = ''): Promise<string> {
  return new Promise((done, fail) => {
    const child = execFile(program, args, { maxBuffer: 1 << 26 }, (error, output) =>
      error ? fail(new Error(`${error.message}\n${output}`)) : done(output),
    );
    child.stdin.on('error', () => undefined).end(input); // the program may exit without reading
  });
}

/** Repeats an attempt until it neither throws nor returns a false value. */
export async function until<T>(what: string, attempt: () => Promise<T>): Promise<T> {
  const deadline = Date.now() + 120_000;
  let last: unknown;
  while (Date.now() < deadline) {
    try {
      const result = await attempt();
      if (result) {
        return result;
      }
    } catch (error) {
      last = error;
    }
    await pause(250);
  }
  throw new Error(`timed out waiting until ${what}`, { cause: last });
}

/** A running node. */
export class Node {
  constructor(readonly home: string) {}

  shell(command: string, input?: string): Promise<string> {
    return run(QUORATE, ['shell', '--home', this.home, '-c', command], input);
  }

  /** Runs a program such as `pvecm`, `pvesh` or `qm` on this node. */
  program(name: string, ...args: string[]): Promise<string> {
    return run(QUORATE, [name, '--home', this.home, ...args]);
  }

  async url(host = '127.0.0.1'): Promise<string> {
    return `https://${host}:${(await until('the API listens', () => this.shell('rest:port'))).trim()}/`;
  }
}

/**
 * The cluster that all test files share: n1 to n3 with two knet links, the shared storage `demo`, the running VM 100 on n1, the
 * fence device `demo`, and no HA resources. A test restores what it changes.
 */
export const cluster = {
  node: (name = 'n1') => new Node(join(process.env.QUORATE_DEMO, name)),
  password: async () => (await readFile(join(process.env.QUORATE_DEMO, 'n1/etc/demo-password'), 'utf8')).trim(),

  async address(name: string, link: number): Promise<string> {
    const config = await readFile(join(cluster.node().home, 'etc/corosync.conf'), 'utf8');
    return new RegExp(`name: ${name}\\n[^}]*ring${link}_addr: (\\S+)`).exec(config)[1];
  },

  /** Drops the cluster traffic of a node on some links, until `reconnect`. */
  async disconnect(name: string, links: number[]): Promise<void> {
    const addresses = (await Promise.all(links.map((link) => cluster.address(name, link)))).join(', ');
    const rules = ['saddr', 'daddr'].map((side) => `ip ${side} { ${addresses} } meta l4proto udp drop;`).join(' ');
    await run('nft', [`table inet cut { chain input { type filter hook input priority 0; ${rules} }; }`]);
  },

  async reconnect(): Promise<void> {
    await run('nft', ['table inet cut; delete table inet cut']);
    await until('all nodes have joined', async () => /Total votes: +3/.test(await cluster.node().program('pvecm', 'status')));
    await until('the file system accepts changes', async () => (await cluster.node().shell('tree:sync')) !== undefined);
  },
};

/** A user with the role PVEAuditor on `/`. */
export const AUDITOR = { user: 'viewer@pve', password: 'only-looking' };

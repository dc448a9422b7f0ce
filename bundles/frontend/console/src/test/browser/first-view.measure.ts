/** Measures the time to the first view of a large cluster. Run it with "npm run measure". */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openConsole } from './support/browser';
import { Node, QUORATE, run, until } from './support/nodes';

const NODES = 32;

/** The other nodes are configured but offline, because a small machine cannot run them all. */
const RUNNING = Number(process.env.QUORATE_NODES ?? 3);
const GUESTS = 5000;
const RUNS = 5;
const PASSWORD = 'only-for-this-run';

/** Starts the demo, with the REST API only on n1 to save memory and time. */
async function startCluster(): Promise<Node> {
  const directory = await mkdtemp(join(tmpdir(), 'console-'));
  onTestFinished(async () => {
    await run(QUORATE, ['demo', '--stop', '--dir', directory]);
    await rm(directory, { recursive: true });
  });
  await run(QUORATE, ['demo', '--dir', directory, '--nodes', String(RUNNING), '--no-mount', '--no-rest', '--detach']);
  const n1 = new Node(join(directory, 'n1'));
  await n1.shell('node:stop');
  await until('n1 has restarted with the API', async () => {
    const node = spawn(QUORATE, ['node', '--home', n1.home, '--name', 'n1', '--rest', '127.0.0.1:0'], { stdio: 'ignore' });
    // The start fails while the previous process still holds the home.
    return Promise.race([once(node, 'exit').then(() => ''), n1.url()]);
  });
  await until('the password is set', () => n1.shell('pveum:passwd root@pam', `${PASSWORD}\n`).then(() => true));
  return n1;
}

async function addOfflineNodes(node: Node): Promise<void> {
  const entries = Array.from({ length: NODES - RUNNING }, (_, index) => RUNNING + 1 + index).map(
    (id) => `  node {\n    name: n${id}\n    nodeid: ${id}\n    quorum_votes: 0\n    ring0_addr: 127.251.0.${id}\n  }\n`,
  );
  const file = join(node.home, 'large.conf');
  const config = await readFile(join(node.home, 'etc/corosync.conf'), 'utf8');
  await writeFile(
    file,
    config
      .replace(/config_version: (\d+)/, (_, version) => `config_version: ${Number(version) + 1}`)
      .replace('nodelist {\n', `$&${entries.join('')}`),
  );
  await until('the node list is applied', () => node.shell(`config:apply ${file}`));
}

async function createGuests(node: Node): Promise<void> {
  for (let id = 1; id <= RUNNING; id++) {
    for (const path of ['nodes', `nodes/n${id}`, `nodes/n${id}/qemu-server`]) {
      await node.shell(`tree:mkdir ${path}`).catch(() => undefined); // it may exist
    }
  }
  const commands = Array.from({ length: GUESTS }, (_, index) => {
    const path = `nodes/n${(index % RUNNING) + 1}/qemu-server/${100 + index}.conf`;
    return `tree:put ${path} 'name: guest${index}\nmemory: 512\n'`;
  });
  const scripts = Array.from({ length: 10 }, (_, part) => commands.filter((_, index) => index % 10 === part).join('\n'));
  await Promise.all(scripts.map((script) => run(QUORATE, ['shell', '--home', node.home], script)));
  await until('all guests have a status', async () => {
    const guests = JSON.parse(
      await node.program('pvesh', 'get', '/cluster/resources', '--type', 'vm', '--output-format', 'json'),
    );
    return guests.filter(({ status }) => status === 'stopped').length === GUESTS;
  });
}

test('the first view of a large cluster', async () => {
  const n1 = await startCluster();
  await createGuests(n1);
  await addOfflineNodes(n1);
  const tab = await openConsole('datacenter/tasks', { url: await n1.url(), password: PASSWORD });
  const session = await tab.page.context().newCDPSession(tab.page);
  await session.send('Network.enable');
  await session.send('Network.setCacheDisabled', { cacheDisabled: true });

  for (const page of ['summary', 'resources']) {
    const times = [];
    for (let attempt = 0; attempt < RUNS; attempt++) {
      await tab.page.goto('about:blank');
      await tab.go(`datacenter/${page}`);
      const shown = await tab.page.waitForFunction(
        () =>
          document.querySelector('[role=treeitem][aria-level="2"]') &&
          document.querySelector('#page .section') &&
          !document.querySelector('#page [aria-busy]') &&
          performance.now(),
      );
      times.push(Math.round(await shown.jsonValue()));
    }
    console.log(`${page}: median ${times.toSorted((a, b) => a - b)[Math.floor(RUNS / 2)]} ms of ${times.join(', ')}`);
    await tab.screenshot(`large ${page}`);
  }
  expect(await tab.page.getByRole('treeitem', { name: /^n\d+, o(n|ff)line$/ }).count()).toBe(NODES);
});

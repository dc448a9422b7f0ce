/** A node that belongs to one test. */

import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, readFile, rm } from 'node:fs/promises';
import { get } from 'node:https';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFailed, onTestFinished } from 'vitest';
import { openConsole, type Tab } from './browser';
import { Node, QUORATE } from './nodes';

/** Polling the node's shell instead would start a JVM each time. */
function statusOf(url: string): Promise<number> {
  return new Promise((done, fail) => {
    get(url, { rejectUnauthorized: false }, (response) => done(response.resume().statusCode)).on('error', fail);
  });
}

/** Starts a node whose root password is `password-of-NAME`, and opens its console. */
export async function standalone(name: string, address: string, ...options: string[]): Promise<{ node: Node; tab: Tab }> {
  const node = new Node(await mkdtemp(join(tmpdir(), `console-${name}-`)));
  const child = spawn(QUORATE, ['node', '--home', node.home, '--name', name, '--rest', `${address}:8006`, ...options], {
    stdio: 'ignore',
    env: { ...process.env, QUORATE_JAVA_OPTS: '-XX:TieredStopAtLevel=1' },
  });
  const exited = once(child, 'exit');
  let report = '';
  onTestFailed(() => console.log(report));
  onTestFinished(async () => {
    const state = child.exitCode ?? child.signalCode ?? 'none';
    child.kill();
    await exited;
    const log = await readFile(join(node.home, 'log/quorate.log'), 'utf8').catch(String);
    report = [`${name}, exit status before the cleanup: ${state}`, ...log.split('\n').slice(-40)].join('\n');
    await rm(node.home, { recursive: true });
  });
  const url = `https://${address}:8006/`;
  await expect.poll(() => statusOf(`${url}api2/json/access/domains`), { timeout: 200_000 }).toBe(200);
  const password = `password-of-${name}`;
  await node.shell('pveum:passwd root@pam', `${password}\n`);
  return { node, tab: await openConsole('datacenter/summary', { url, password }) };
}

/** Two nodes of their own below Proxmox VE. OpenSSL creates the keys and tickets that Proxmox would. */

import { spawn, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdir, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { openConsole } from './support/browser';
import { AUDITOR, Node, QUORATE, run, until } from './support/nodes';
import { expectNoFailure, visitAll } from './support/pages';

const IDS = [1, 2];
const FEATURES = 'core,access,inventory,health,history,events,netcheck,plugins,tasks,console,ldap';
const ROOT = { url: 'https://127.0.58.1:8007/', password: 'password-of-the-host' };
const CONFIG = [
  'totem {\n version: 2\n cluster_name: below\n config_version: 1\n token: 10000\n}',
  'quorum {\n provider: corosync_votequorum\n}',
  'nodelist {',
  ...IDS.map((id) => `node {\n name: p${id}\n nodeid: ${id}\n ring0_addr: 127.0.58.${id}\n}`),
  '}\n',
].join('\n');

/** Gives a node its own root password. */
const PRIVATE_MOUNTS = 'mount --bind shadow /etc/shadow; exec "$@"';

const processes: { child: ChildProcess; exited: Promise<unknown> }[] = [];
let directory: string;

const node = (id: number) => new Node(join(directory, `p${id}`));
const sh = async (script: string) => (await run('sh', ['-ec', `cd "$0"; ${script}`, directory])).trim();
const put = (path: string, text: string) => node(1).shell(`tree:put ${path}`, `${text}\n`);
const hash = (password: string) => sh(`openssl passwd -5 ${password}`);

async function start(id: number): Promise<void> {
  const { home } = node(id);
  await mkdir(join(home, 'etc'), { recursive: true });
  await writeFile(join(home, 'etc/corosync.conf'), CONFIG);
  const options = ['--home', home, '--name', `p${id}`, '--passive', '--features', FEATURES, '--rest', `127.0.58.${id}:8007`];
  const child = spawn('unshare', ['--mount', 'sh', '-ec', PRIVATE_MOUNTS, 'sh', QUORATE, 'node', ...options], {
    cwd: directory,
    stdio: 'ignore',
    env: { ...process.env, QUORATE_JAVA_OPTS: `-XX:TieredStopAtLevel=1 -Dquorate.proxmox=true -Duser.home=${home}` },
  });
  processes.push({ child, exited: once(child, 'exit') });
  await until('the node waits for its certificate', async () =>
    (await readFile(join(home, 'log/quorate.log'), 'utf8')).includes(`Proxmox VE creates nodes/p${id}/pve-ssl.pem`),
  );
}

async function createTicketKey(): Promise<void> {
  await put('authkey.pub', await sh('openssl genrsa -traditional 2048 | tee auth.key | openssl rsa -pubout'));
  await put('priv/authkey.key', await sh('cat auth.key'));
}

async function credentials(time: string): Promise<{ ticket: string; CSRFPreventionToken: string }> {
  const text = `PVE:root@pam:${time}`;
  const hmac = (input: string, key: string) => sh(`${input} | openssl dgst -sha256 -hmac '${key}' -binary | base64 | tr -d =`);
  return {
    ticket: `${text}::${await sh(`printf ${text} | openssl dgst -sha1 -sign auth.key | base64 -w0`)}`,
    CSRFPreventionToken: `${time}:${await hmac(`printf ${time}:root@pam`, await hmac('cat www.key', ''))}`,
  };
}

const now = () =>
  Math.floor(Date.now() / 1000)
    .toString(16)
    .toUpperCase();

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'console-proxmox-'));
  await writeFile(join(directory, 'shadow'), `root:${await hash(ROOT.password)}:20000::::::\n`);
  await Promise.all(IDS.map(start));
  await until('the nodes are quorate', async () => (await node(1).shell('tree:mkdir nodes')) !== undefined);
  await node(1).shell('tree:mkdir priv; tree:mkdir nodes/p1; tree:mkdir nodes/p2');
  for (const id of IDS) {
    await put(`nodes/p${id}/pve-ssl.key`, await sh('openssl genrsa -traditional 2048 | tee ssl.key'));
    await put(`nodes/p${id}/pve-ssl.pem`, await sh(`openssl req -x509 -key ssl.key -subj /CN=p${id} -days 700`));
  }
  await put('pve-www.key', await sh('openssl genrsa 2048 | tee www.key'));
  await createTicketKey();
  await put('user.cfg', `user:${AUDITOR.user}:1:0::::::\nacl:1:/:${AUDITOR.user}:PVEAuditor:`);
  await put('priv/shadow.cfg', `viewer:${await hash(AUDITOR.password)}:`);
  for (const id of IDS) {
    await node(id).url();
  }
});

afterAll(async () => {
  processes.forEach(({ child }) => child.kill());
  await Promise.all(processes.map(({ exited }) => exited));
  await rm(directory, { recursive: true });
});

test('the pages work without writing a file, and omit what Proxmox manages', async () => {
  const tab = await openConsole('datacenter', ROOT);
  const visited = await visitAll(tab, ['datacenter', 'node/p2'], async (address) => {
    await tab.screenshot(`proxmox ${address}`);
    await expectNoFailure(tab, address);
    expect(await tab.main.getByRole('button', { name: /guest|VM|join|leave/i }).allInnerTexts(), address).toEqual([]);
  });
  expect(visited).toEqual(expect.arrayContaining(['datacenter/links', 'datacenter/timeline', 'node/p2/summary']));
  expect(visited.filter((address) => /\/(ha|fencing|firewall|resources)/.test(address))).toEqual([]);
  for (const address of ['datacenter/ha', 'guest/100']) {
    await tab.go(address);
    await tab.sees('Proxmox VE manages this.');
  }
  const files = async (path: string) => (await node(1).shell(`tree:ls ${path}`)).match(/\S+$/gm);
  expect(await files('priv')).toEqual(['Name', 'authkey.key', 'shadow.cfg']);
  expect(await files('nodes/p1')).toEqual(['Name', 'pve-ssl.key', 'pve-ssl.pem']);
});

test("a session leaves the cookie of Proxmox's interface alone", async () => {
  const tab = await openConsole('datacenter/account', { url: ROOT.url, user: null });
  const context = tab.page.context();
  const cookie = { name: 'PVEAuthCookie', value: encodeURIComponent((await credentials(now())).ticket) };
  await context.addCookies([{ ...cookie, url: ROOT.url }]);
  await tab.login(AUDITOR.user, AUDITOR.password);
  await tab.loaded();
  await tab.go('node/p2/shell');
  await tab.sees('This needs the privilege Sys.Console');
  await tab.page.getByRole('button', { name: 'Log out' }).click();
  await tab.dialog.getByLabel('Realm').waitFor();
  expect(await context.cookies()).toMatchObject([cookie]);
});

test('tickets and CSRF tokens match those of OpenSSL across a rotation, until the setting changes', async () => {
  const { request } = (await openConsole('datacenter', { url: ROOT.url, user: null })).page;
  const { ticket, CSRFPreventionToken } = await credentials(now());
  const post = (path: string, form: Record<string, string> = {}) =>
    request.post(`${ROOT.url}api2/json/${path}`, { form, headers: { Cookie: `PVEAuthCookie=${ticket}`, CSRFPreventionToken } });
  await put('authkey.pub.old', await sh('openssl rsa -in auth.key -pubout'));
  await createTicketKey();

  const renew = () => post('access/ticket', { username: 'root@pam', password: ticket });
  const { data } = await (await renew()).json();
  expect(data).toMatchObject(await credentials(data.ticket.split(':')[2]));
  expect((await post('access/groups', { groupid: 'ops' })).status()).toBe(200);
  expect(await (await post('cluster/config/leave')).text()).toContain('Proxmox VE manages the membership');

  await node(1).shell('settings:set org.quorate.access ticket.format quorate');
  await expect.poll(async () => (await renew()).status()).toBe(401);
});

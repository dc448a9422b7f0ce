import { expect, onTestFinished, test } from 'vitest';
import { openConsole, type Tab } from './support/browser';
import { AUDITOR, cluster } from './support/nodes';

const screenOf = (tab: Tab) => tab.main.locator('.xterm-rows');

async function connect(tab: Tab, label = 'Connect'): Promise<void> {
  await tab.button(label).click();
  await tab.button('Disconnect').waitFor();
}

async function shows(tab: Tab, pattern: RegExp): Promise<void> {
  await expect.poll(async () => (await screenOf(tab).innerText()).replaceAll('\u00a0', ' ')).toMatch(pattern);
}

async function paste(tab: Tab, text: string): Promise<void> {
  await tab.page.evaluate((value) => navigator.clipboard.writeText(value), text);
  await tab.page.keyboard.press('Control+Shift+V');
}

async function enter(tab: Tab, line: string): Promise<void> {
  await tab.page.keyboard.insertText(line);
  await tab.page.keyboard.press('Enter');
}

/** Calls the API with the tab's login, and returns the status and the reply. */
async function call(tab: Tab, method: string, path: string, form?: Record<string, string | number>) {
  const [cookie] = await tab.page.context().cookies();
  const ticket = decodeURIComponent(cookie.value);
  const api = `${tab.url}api2/json`;
  const login = await tab.page.request.post(`${api}/access/ticket`, {
    form: { username: ticket.split(':')[1], password: ticket },
  });
  const { data } = await login.json();
  const headers = { Cookie: `PVEAuthCookie=${data.ticket}`, CSRFPreventionToken: data.CSRFPreventionToken };
  const response = await tab.page.request.fetch(`${api}/${path}`, { method, form, headers });
  return { status: response.status(), ...(await response.json()) };
}

test('both shells of n2 work through n1', async () => {
  const tab = await openConsole('node/n2/shell');
  await tab.page.context().grantPermissions(['clipboard-read', 'clipboard-write']);
  await tab.sees('Not connected');
  await tab.screenshot('terminal before connecting');
  await connect(tab);
  await shows(tab, /n2/);
  await tab.page.keyboard.type('pvecm:stat\t\n');
  await shows(tab, /Total votes: +3/);
  await tab.screenshot('terminal gogo');

  await tab.main.getByLabel('Shell type').selectOption('system');
  await connect(tab);
  await enter(tab, String.raw`unset HISTFILE; clear; printf '\033[38;2;200;0;100mpid=%s\033[0m \342\202' $$; printf '\254\n'`);
  await shows(tab, /pid=\d+ €/);
  const colored = screenOf(tab).getByText(/pid=\d+/);
  expect(await colored.evaluate((span) => getComputedStyle(span).color)).toBe('rgb(200, 0, 100)');
  const pid = Number(/\d+/.exec(await colored.innerText())[0]);

  await paste(tab, `sh -c 'echo größe-$((6*7)); exec cat'`);
  await shows(tab, /exec cat/);
  await tab.page.keyboard.press('Enter');
  await shows(tab, /größe-42/);
  await tab.page.keyboard.press('Control+Z');
  await shows(tab, /Stopped/);
  await enter(tab, `kill -9 %1; sh -c 'echo waiting-$((6*7)); exec sleep 600'`);
  await shows(tab, /waiting-42/);
  await tab.page.keyboard.press('Control+C');
  await enter(tab, 'echo status=$?');
  await shows(tab, /status=130/);
  await tab.screenshot('terminal system');
  await tab.checkAccessibility();

  await tab.page.keyboard.press('Shift+Tab');
  expect(await tab.page.locator(':focus').innerText()).toBe('Disconnect');

  await tab.go('node/n2/time');
  await tab.loaded();
  await tab.page.setViewportSize({ width: 400, height: 800 });
  await tab.page.emulateMedia({ colorScheme: 'dark' });
  const resized = tab.page.waitForResponse(/\/size$/);
  await tab.go('node/n2/shell?kind=system');
  await resized;
  await screenOf(tab).click({ force: true });
  await tab.page.keyboard.type('echo $$ $(stty size)\n');
  await shows(tab, new RegExp(`${pid} \\d+ [34]\\d\\b`));
  await tab.screenshot('terminal narrow');
  await tab.checkAccessibility();

  await tab.button('Disconnect').click();
  await expect.poll(() => isRunning(pid)).toBe(false);

  await tab.main.getByLabel('Shell type').selectOption('shell');
  await shows(tab, /quorate@n2>/);
  await screenOf(tab).click({ force: true });
  await tab.page.keyboard.type('exit\n');
  await tab.sees('The session has ended: the shell has exited.');

  const log = async () => JSON.stringify((await call(tab, 'GET', 'cluster/log?max=50')).data);
  await expect.poll(log).toContain('close the Quorate shell: the shell has exited');
  expect(await log()).toContain('POST nodes/n2/terminals/system: 200');
  expect(await log()).toContain('close the system shell: closed by the user');
  expect(await log()).not.toMatch(/terminals\/sessions|HISTFILE/);
});

function isRunning(pid: number): boolean {
  try {
    return process.kill(pid, 0);
  } catch {
    return false;
  }
}

test('the serial console needs VM.Console, and ends with the privilege', async () => {
  const n1 = cluster.node();
  const acl = (verb: string) => n1.program('pveum', 'acl', verb, '/vms/100', '--users', AUDITOR.user, '--roles', 'PVEVMAdmin');
  const tab = await openConsole('guest/100/console', AUDITOR);
  await tab.sees('This needs the privilege VM.Console on /vms/100.');
  for (const kind of ['shell', 'system', 'qemu/100']) {
    expect(await call(tab, 'POST', `nodes/n1/terminals/${kind}`, { columns: 80, rows: 24 })).toMatchObject({ status: 403 });
  }

  await acl('modify');
  let granted = true;
  onTestFinished(async () => void (granted && (await acl('delete'))));
  await connect(tab);
  await shows(tab, /\d+\s+.*\d+/);
  await tab.screenshot('terminal serial');
  await tab.checkAccessibility();

  // The session follows the VM.
  for (const node of ['n3', 'n1']) {
    await tab.performTask(tab.button('Migrate'), { 'Target node': node });
    await tab.sees('The session has ended: VM 100 has stopped or moved to another node.');
    await tab.sees(`100 (counter) on ${node}`, tab.main);
    await connect(tab, 'Reconnect');
    const before = await screenOf(tab).innerText();
    await expect.poll(() => screenOf(tab).innerText()).not.toBe(before);
  }

  const closed = tab.page.waitForResponse((response) => response.request().method() === 'DELETE');
  await acl('delete');
  granted = false;
  expect((await closed).status()).toBe(403);
});

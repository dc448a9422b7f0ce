import { expect, onTestFinished, test } from 'vitest';
import { openConsole } from './support/browser';
import { cluster } from './support/nodes';

test('a wrong password is reported, and the login leads to the linked page', async () => {
  const tab = await openConsole('node/n2/time', { user: null });
  await tab.checkAccessibility();
  await tab.login('root@pam', 'wrong');
  await tab.dialog.getByRole('alert').waitFor();
  expect(await tab.dialog.getByLabel('User').inputValue()).toBe('root');

  await tab.login('root@pam', await cluster.password());
  await tab.sees('Time zone');
  await tab.page.reload();
  await tab.sees('Node n2', tab.main);
  await tab.page.getByRole('button', { name: 'Log out' }).click();
  await tab.sees('Log in to Quorate');
});

test('the tree, the search and the table work by keyboard', async () => {
  const tab = await openConsole('datacenter/resources');
  const { page } = tab;
  await page.getByRole('treeitem', { name: '100 (counter), running' }).waitFor();
  await page.getByRole('tree').focus();
  for (const key of ['ArrowDown', 'ArrowLeft', 'ArrowDown', 'Enter']) {
    await page.keyboard.press(key);
  }
  await tab.sees('Node n2', tab.main);
  expect(await page.getByRole('treeitem', { name: /^100/ }).count()).toBe(0);

  await page.keyboard.press('/');
  await page.keyboard.type('counter');
  await page.keyboard.press('Enter');
  await tab.sees('Virtual machine 100 (counter)', tab.main);

  await page.getByLabel('View', { exact: true }).selectOption('folder');
  await page.getByRole('treeitem', { name: 'Nodes' }).click();
  await tab.button('Name').press('Enter');
  await tab.button('Name').press('Enter');
  await expect.poll(() => tab.main.locator('tbody a').allInnerTexts()).toEqual(['n3', 'n2', 'n1']);
});

test('changes appear without a reload, and text stays text', async () => {
  const tab = await openConsole('datacenter/resources');
  const markup = '<img src=x onerror=alert(1)>';
  const n2 = cluster.node('n2');
  onTestFinished(() => n2.shell('tree:rm nodes/n2/qemu-server/777.conf'));
  await n2.shell('tree:put nodes/n2/qemu-server/777.conf', `#${markup}\nname: appeared\nmemory: 32\n`);
  await tab.row('777 (appeared)').getByRole('link').click();
  await tab.sees(markup, tab.main);
  expect(await tab.main.locator('img').count()).toBe(0);
});

test('typed input survives an error, a closed dialog and the end of the session', async () => {
  const tab = await openConsole('guest/100/config');
  const edit = tab.button('Edit', tab.row('memory'));
  await edit.click();
  await tab.fill({ Value: 'plenty' });
  await tab.sees('qm set 100 --memory plenty', tab.dialog);
  await tab.submit();
  const field = tab.dialog.getByLabel('Value');
  await expect.poll(() => field.getAttribute('aria-invalid')).toBe('true');
  await tab.checkAccessibility();

  await tab.page.keyboard.press('Escape');
  await edit.click();
  expect(await field.inputValue()).toBe('plenty');

  await tab.page.context().clearCookies();
  await tab.sees('Your session has ended');
  await tab.login('root@pam', await cluster.password());
  await expect.poll(() => tab.page.getByRole('dialog').count()).toBe(1);
  expect(await field.inputValue()).toBe('plenty');
});

test('an unknown address and an address of release 0.1.0 lead somewhere', async () => {
  const tab = await openConsole('guest/999');
  await tab.sees('This object does not exist');
  await tab.go('datacenter/nothing');
  await tab.sees('There is no such page');
  await tab.go('log');
  await tab.main.getByRole('table', { name: 'Log entries' }).waitFor();
});

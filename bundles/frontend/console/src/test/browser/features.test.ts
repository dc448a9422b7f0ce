/** Nodes of their own that run only some features. */

import type { Route } from 'playwright-core';
import { expect, test } from 'vitest';
import { expectNoFailure, visitAll } from './support/pages';
import { standalone } from './support/standalone';

test.for([
  { options: '--features core,console', remedy: "run 'quorate feature enable fencing'" },
  // proxmox.test.ts also has passive nodes.
  { options: '--passive', remedy: '--passive' },
])('with $options, the pages explain what is not running', async ({ options, remedy }) => {
  const { tab } = await standalone('few', '127.0.59.1', ...options.split(' '));
  await visitAll(tab, ['datacenter', 'node/few'], async (address) => {
    await tab.screenshot(`${options} ${address}`);
    await expectNoFailure(tab, address);
    expect(await tab.page.getByRole('complementary', { name: 'Cluster alerts' }).allInnerTexts(), address).not.toContainEqual(
      expect.stringMatching(/\S/),
    );
  });

  await tab.go('datacenter/summary');
  await tab.sees('The feature timeseries is not running');
  expect(await tab.main.getByRole('status', { name: 'Verdict' }).innerText()).not.toContain('cannot read');

  // Whichever request of the page is answered first, the page offers nothing and explains the cause once.
  const delayed: Route[] = [];
  await tab.page.route('**/cluster/fence/limit', (route) => void delayed.push(route), { times: 1 });
  await tab.go('datacenter/fencing');
  await expect.poll(() => delayed.length).toBe(1);
  expect(await tab.page.locator('#page button, #page h2').count()).toBe(0);
  await delayed[0]?.continue();
  await tab.sees('The feature fencing is not running');
  expect(await tab.main.locator('.notice').allInnerTexts()).toEqual([expect.stringContaining(remedy)]);
  expect(await tab.page.locator('#page button').count()).toBe(0);
});

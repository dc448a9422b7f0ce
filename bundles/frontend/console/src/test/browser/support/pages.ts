/** Visits the pages of a menu. */

import { expect } from 'vitest';
import type { Tab } from './browser';

export async function visitAll(tab: Tab, subjects: string[], check: (address: string) => Promise<void>): Promise<string[]> {
  const visited = [];
  const links = tab.page.getByRole('navigation', { name: 'Pages' }).getByRole('link');
  for (const subject of subjects) {
    await tab.go(subject);
    await expect.poll(() => links.first().getAttribute('href')).toContain(subject);
    for (const href of await links.evaluateAll((all) => all.map((link) => link.getAttribute('href')))) {
      const address = href.slice('#/'.length);
      await tab.go(address);
      await tab.page.locator(`a[aria-current][href="${href}"]`).waitFor();
      await tab.loaded();
      await check(address);
      visited.push(address);
    }
  }
  return visited;
}

export async function expectNoFailure(tab: Tab, address: string): Promise<void> {
  expect(await tab.main.locator('.failure').allInnerTexts(), address).toEqual([]);
}

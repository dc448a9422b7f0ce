/** Drives the console in Chromium. */

import axe from 'axe-core';
import { existsSync } from 'node:fs';
import { delimiter, join } from 'node:path';
import { chromium, type Browser, type Locator, type Page } from 'playwright-core';
import { expect, onTestFailed, onTestFinished } from 'vitest';
import { cluster } from './nodes';

/** Whether the tests leave screenshots in target/screenshots. */
export const TAKES_SCREENSHOTS = process.env.QUORATE_SCREENSHOTS === 'true';

const SCREENSHOTS = 'target/screenshots';
const QUIET = [
  '--disable-gpu',
  '--disable-quic',
  '--disable-background-networking',
  '--disable-component-update',
  '--disable-sync',
];

let browser: Promise<Browser> | undefined;

export async function closeBrowser(): Promise<void> {
  await (await browser)?.close();
  browser = undefined;
}

function launch(): Promise<Browser> {
  const candidates = process.env.PATH.split(delimiter).map((directory) => join(directory, 'chromium'));
  const executablePath = process.env.CHROMIUM ?? candidates.find(existsSync);
  return chromium.launch({ executablePath, args: QUIET });
}

/** A browser tab. A script error or a violation of the content security policy fails the test. */
export class Tab {
  constructor(
    readonly page: Page,
    readonly url: string,
  ) {}

  /** The content of the current page, without the frame. */
  get main(): Locator {
    return this.page.getByRole('main');
  }

  get dialog(): Locator {
    return this.page.getByRole('dialog').last();
  }

  /** Opens an address such as `datacenter/summary`, without a reload. */
  async go(address: string): Promise<void> {
    await this.page.goto(`${this.url}#/${address}`);
  }

  button(name: string, within = this.main): Locator {
    return within.getByRole('button', { name, exact: true });
  }

  row(text: string | RegExp, within = this.main): Locator {
    return within.getByRole('row').filter({ hasText: text });
  }

  /** Waits until a text is visible. */
  async sees(text: string | RegExp, within: Locator = this.page.locator('body')): Promise<void> {
    await within.getByText(text).filter({ visible: true }).first().waitFor();
  }

  /** Sets fields of the dialog by their labels. */
  async fill(values: Record<string, string | boolean>): Promise<void> {
    for (const [label, value] of Object.entries(values)) {
      const field = this.dialog.getByLabel(label, { exact: true });
      if (typeof value === 'boolean') {
        await field.setChecked(value);
      } else if (await field.evaluate((element) => element.tagName === 'SELECT')) {
        await field.selectOption(value);
      } else {
        await field.fill(value);
      }
    }
  }

  /** Clicks the dialog's main button. */
  async submit(): Promise<void> {
    await this.dialog.locator('button[type=submit]').click();
  }

  /** Clicks a button, fills in its dialog, submits it, and waits until it has closed. */
  async perform(button: Locator, values: Record<string, string | boolean> = {}): Promise<void> {
    await button.click();
    await this.fill(values);
    await this.submit();
    await this.dialog.waitFor({ state: 'detached' });
  }

  /** Like `perform`, for an action that starts a task. Waits for its success, and returns its log. */
  async performTask(button: Locator, values: Record<string, string | boolean> = {}): Promise<string> {
    await button.click();
    await this.fill(values);
    return this.submitTask();
  }

  /** Submits the dialog, waits for the success of its task, and returns the log. */
  async submitTask(): Promise<string> {
    await this.submit();
    await this.sees(/The task (succeeded|failed)/, this.dialog);
    const text = await this.dialog.innerText();
    expect(text).toContain('The task succeeded.');
    await this.button('Close', this.dialog).click();
    return text;
  }

  /** Fills in one step of a wizard after the other. */
  async advance(...steps: Record<string, string | boolean>[]): Promise<void> {
    for (const values of steps) {
      await this.fill(values);
      await this.inspect((await this.dialog.locator('h2, [aria-current]').allInnerTexts()).join(' '));
      await this.submit();
    }
  }

  async login(user: string, password: string): Promise<void> {
    const [name, realm] = user.split('@');
    await this.fill({ User: name, Password: password, Realm: realm });
    await this.submit();
  }

  /** Waits until the current page shows its data. */
  async loaded(): Promise<void> {
    await this.page.locator('#page > :not([aria-busy])').first().waitFor();
    await expect.poll(() => this.page.locator('[aria-busy]').count()).toBe(0);
  }

  /** Checks the document with axe, and that it does not scroll sideways. */
  async checkAccessibility(): Promise<void> {
    if (await this.page.evaluate(() => !('axe' in window))) {
      await this.page.evaluate(axe.source);
    }
    const { violations } = await this.page.evaluate(() => window.axe.run({ resultTypes: ['violations'] }));
    const found = violations.flatMap(({ id, nodes }) => nodes.map((node) => `${id}: ${node.html}: ${node.failureSummary}`));
    expect(found, this.page.url()).toEqual([]);
    const overflowing = await this.page.evaluate(() =>
      [document.documentElement, ...document.querySelectorAll('#page, dialog')]
        .filter((box) => box.scrollWidth > box.clientWidth + 1)
        .map((box) => box.id || box.tagName),
    );
    expect(overflowing, `sideways scrolling on ${this.page.url()}`).toEqual([]);
  }

  /** Records and checks a further state of a page. `pages.test.ts` checks each page once. */
  async inspect(name: string): Promise<void> {
    await this.screenshot(name);
    await this.checkAccessibility();
  }

  async screenshot(name: string, wanted = TAKES_SCREENSHOTS): Promise<void> {
    if (wanted) {
      await this.page.screenshot({ path: join(SCREENSHOTS, `${name.replace(/\W+/g, '-')}.png`) });
    }
  }
}

interface Options {
  /** Default: n1 of the shared cluster. */
  url?: string;
  /** Default: root@pam; null stays at the login dialog. */
  user?: string | null;
  password?: string;
  width?: number;
  dark?: boolean;
}

/** Opens the console for the current test, and logs in. */
export async function openConsole(address: string, options: Options = {}): Promise<Tab> {
  const { user = 'root@pam', width = 1400, dark = false } = options;
  const context = await (
    await (browser ??= launch())
  ).newContext({
    ignoreHTTPSErrors: true,
    viewport: { width, height: width < 800 ? 800 : 900 },
    colorScheme: dark ? 'dark' : 'light',
  });
  context.setDefaultTimeout(Number(process.env.QUORATE_TIMEOUT_MS ?? 60_000));
  const tab = new Tab(await context.newPage(), options.url ?? (await cluster.node().url()));
  const problems: string[] = [];
  tab.page.on('pageerror', (error) => problems.push(error.stack ?? error.message));
  tab.page.on('console', (message) => {
    if (message.type() === 'error' && !message.text().startsWith('Failed to load resource')) {
      problems.push(message.text());
    }
  });
  let lastView = '';
  onTestFailed(() => console.log(lastView));
  onTestFinished(async ({ task }) => {
    if (task.result?.state === 'fail') {
      await tab.screenshot(`failed ${task.name}`, true);
      lastView = await tab.page.locator('body').innerText();
    }
    await context.close();
    expect(problems).toEqual([]);
  });
  await tab.go(address);
  if (user !== null) {
    await tab.login(user, options.password ?? (await cluster.password()));
    await tab.main.waitFor();
  }
  return tab;
}

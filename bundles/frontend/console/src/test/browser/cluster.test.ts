import { expect, onTestFinished, test } from 'vitest';
import { openConsole } from './support/browser';
import { AUDITOR, cluster } from './support/nodes';

test('the summary and the topology show a cut link, and recover', async () => {
  const tab = await openConsole('datacenter', AUDITOR);
  const verdict = tab.main.getByRole('status', { name: 'Verdict' });
  const figure = (link: number) => tab.main.getByRole('figure').filter({ hasText: `Link ${link}` });
  await tab.sees('is healthy', verdict);
  await tab.sees('6 of 6 up', tab.main);

  onTestFinished(() => cluster.reconnect());
  await cluster.disconnect('n2', [1]);
  await tab.sees('needs attention', verdict);
  await tab.row(/link 1 is down between n2 and all other members.*Remedy: check the cables/).waitFor();
  await tab.sees('Link 1 is down on 2 connections.', verdict);
  await tab.checkAccessibility();
  await tab.screenshot('summary with a cut link');

  await tab.main.getByRole('link', { name: 'Connections' }).click();
  await tab.sees('2 of 3 down', figure(1));
  expect(await figure(1).getByText('× down').count()).toBe(2);
  expect(
    await figure(0)
      .locator('text')
      .getByText(/\d ms$/)
      .count(),
  ).toBe(3);
  await tab.checkAccessibility();
  await tab.screenshot('topology with a cut link');
  await figure(1).getByRole('link', { name: 'n1' }).locator('circle').click();
  await tab.sees('1 of 2 down', figure(1));
  expect(await tab.row('n2 – n3').count()).toBe(0);

  await cluster.reconnect();
  await tab.row('Down').waitFor({ state: 'detached' });
  await tab.go('datacenter/summary');
  await tab.sees('is healthy', verdict);
});

test('what-if and the impact of a removal change nothing; the history has the ring', async () => {
  const tab = await openConsole('datacenter/quorum');
  await tab.sees('Quorate, and tolerates the failure of any one node.', tab.main);
  await tab.main.getByLabel('n3').click();
  await tab.sees('Quorate, but changes stop if n1 or n2 fails.', tab.main);
  await tab.main.getByLabel('n2').click();
  await tab.sees(/Not quorate.*1 of 3 expected votes is present/, tab.main);
  await tab.sees('start or connect one of n2, n3', tab.main);
  await tab.sees('pvecm explain --without n2,n3', tab.main);
  await tab.checkAccessibility();

  await tab.go('datacenter/cluster');
  await tab.sees(await cluster.address('n3', 1), tab.row('n3'));
  await tab.checkAccessibility();
  await tab.button('Remove', tab.row('n3')).click();
  await tab.sees('The remaining nodes keep the quorum.', tab.dialog);
  await tab.fill({ 'Node name': 'n2' });
  await tab.submit();
  await tab.sees('This is not the name of the node.', tab.dialog);
  await tab.checkAccessibility();
  expect(await cluster.node().program('pvecm', 'status')).toMatch(/Total votes: +3/);

  const history = () =>
    tab.page.evaluate(async () => {
      const { data } = (await (await fetch('/api2/json/cluster/rrddata?timeframe=hour')).json()) as { data: object[] };
      return data.flatMap(Object.keys);
    });
  await expect
    .poll(history, { timeout: 150_000 })
    .toEqual(expect.arrayContaining(['loadavg', 'memused', 'rotation', 'link0', 'link1']));
});

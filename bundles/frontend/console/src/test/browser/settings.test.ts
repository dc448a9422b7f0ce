/** The form that the console generates from a plugin's Metatype description. */

import { mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { openConsole } from './support/browser';
import { AUDITOR, cluster, run } from './support/nodes';

const METATYPE = `<MetaData xmlns="http://www.osgi.org/xmlns/metatype/v1.2.0">
  <OCD id="array" name="Disk array">
    <AD id="port" name="Port" type="Integer" default="80" min="1" max="65535" description="The &lt;b&gt;API&lt;/b&gt; port."/>
    <AD id="mode" name="Mode" type="String" default="ro">
      <Option value="ro" label="Read only"/><Option value="rw" label="Read and write"/>
    </AD>
    <AD id="verify" name="Verify" type="Boolean" default="true"/>
    <AD id="login" name="Login" type="Password"/>
  </OCD>
  <OCD id="pool" name="Pool"><AD id="luns" name="LUNs" type="Long" cardinality="4"/></OCD>
  <Designate pid="array"><Object ocdref="array"/></Designate>
  <Designate factoryPid="pool"><Object ocdref="pool"/></Designate>
</MetaData>`;

const FEATURE = {
  'feature-resource-version': '1.0',
  id: 'com.example:array:1.0.0',
  bundles: [{ id: 'com.example:array-core:1.0.0' }],
  configurations: { array: { 'port:Integer': 443 } },
};

async function productArchive(): Promise<string> {
  const directory = await mkdtemp(join(tmpdir(), 'settings-'));
  onTestFinished(() => rm(directory, { recursive: true }));
  const at = (path: string) => join(directory, path);
  await mkdir(at('OSGI-INF/metatype'), { recursive: true });
  await mkdir(at('product/bundles'), { recursive: true });
  await writeFile(at('OSGI-INF/metatype/array.xml'), METATYPE);
  await writeFile(at('manifest'), 'Bundle-ManifestVersion: 2\nBundle-SymbolicName: com.example.array\nBundle-Version: 1.0.0\n');
  await writeFile(at('product/feature.json'), JSON.stringify(FEATURE));
  const jar = process.env.JAVA_HOME ? join(process.env.JAVA_HOME, 'bin/jar') : 'jar';
  await run(jar, ['cfm', at('product/bundles/array-core-1.0.0.jar'), at('manifest'), '-C', directory, 'OSGI-INF']);
  await run(jar, ['cfM', at('array.zip'), '-C', at('product'), '.']);
  return at('array.zip');
}

test('a product is uploaded, and configured in a generated form', async () => {
  const tab = await openConsole('datacenter/plugins');
  await tab.button('Install plugin').click();
  await tab.dialog.getByLabel('product archive').setInputFiles(await productArchive());
  await tab.submit();
  await tab.sees('The task succeeded', tab.dialog);
  onTestFinished(async () => {
    await cluster.node().shell("plugin:settings reset array; plugin:settings reset 'pool~fast'; plugin:remove array");
  });
  await tab.button('Close', tab.dialog).click();
  await tab.row(/port.*443.*Default of the product/).waitFor();

  await tab.button('Edit settings').click();
  await tab.sees('The <b>API</b> port. Must be a whole number from 1 to 65535.', tab.dialog);
  await tab.fill({ Port: '0', Mode: 'Read and write', Verify: 'false', Login: 'Zq7 &=,' });
  await tab.submit();
  await tab.sees("found '0'", tab.dialog.locator('.field').first());
  await tab.fill({ Port: '8443' });
  await tab.sees('quorate plugin settings set array port=8443 mode=rw verify=false --secret login', tab.dialog);
  await tab.screenshot('settings form');
  await tab.checkAccessibility();
  await tab.submit();
  await tab.row(/port.*8443.*All nodes/).waitFor();

  const stored = async () => JSON.parse(await cluster.node().shell('tree:cat priv/quorate/config/array.json')) as unknown;
  await tab.perform(tab.button('Edit settings'), { Port: '' });
  expect(await stored()).toEqual({ mode: 'rw', verify: false, login: 'Zq7 &=,' });
  expect(await cluster.node().shell('status:log')).not.toContain('Zq7');

  const viewer = await openConsole('datacenter/plugins', AUDITOR);
  await viewer.row(/login.*\*{8}.*All nodes/).waitFor();
  expect(await viewer.button('Edit settings').getAttribute('aria-disabled')).toBe('true');

  await tab.perform(tab.button('Edit settings'), { 'Remove Login': true });
  expect(await stored()).toEqual({ mode: 'rw', verify: false });
  await tab.perform(tab.button('Reset settings'));
  await tab.row(/mode.*ro.*Default/).waitFor();
  await tab.perform(tab.button('Add configuration'), { 'Configuration name': 'fast', LUNs: '1, 2' });
  await tab.row(/luns.*1,2.*All nodes/).waitFor();
  await tab.screenshot('settings');
  await tab.checkAccessibility();
});

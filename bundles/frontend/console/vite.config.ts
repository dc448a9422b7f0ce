import { appendFileSync, readFileSync } from 'node:fs';
import { defineConfig, type Plugin } from 'vitest/config';

// "npm run dev" forwards API calls to the node in QUORATE_API, such as https://127.0.0.1:8006.
const node = process.env.QUORATE_API;

/** noVNC's license file, which Vite lists, only refers to these texts. */
const novncLicenses: Plugin = {
  name: 'novnc-licenses',
  writeBundle({ dir }) {
    const read = (path: string) => readFileSync(`node_modules/@novnc/novnc/${path}`, 'utf8');
    const texts = [
      '\n## Parts of @novnc/novnc',
      'The unmodified source is available at https://github.com/novnc/noVNC.',
      read('docs/LICENSE.MPL-2.0'),
      read('vendor/pako/LICENSE'),
      read('core/crypto/des.js').split('*/')[0],
    ];
    appendFileSync(`${dir}/licenses.txt`, texts.join('\n\n'));
  },
};

export default defineConfig({
  plugins: [novncLicenses],
  root: 'src/main/ts',
  cacheDir: '../../../target/vite',
  // The server replaces this placeholder in each response.
  html: { cspNonce: 'CSP_NONCE' },
  build: {
    outDir: '../../../target/page',
    emptyOutDir: true,
    assetsInlineLimit: 0,
    modulePreload: { polyfill: false },
    license: { fileName: 'licenses.txt' },
  },
  server: { proxy: node ? { '/api2': { target: node, secure: false, ws: true } } : {} },
  test: {
    root: '.',
    include: ['src/test/ts/**/*.test.ts'],
    reporters: ['default', ['junit', { outputFile: 'target/test-reports/TEST-console.xml' }]],
  },
});

import { defineConfig } from 'vitest/config';

// "npm run dev" forwards API calls to the node in QUORATE_API, such as https://127.0.0.1:8006.
const node = process.env.QUORATE_API;

export default defineConfig({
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
  server: { proxy: node ? { '/api2': { target: node, secure: false } } : {} },
  test: {
    root: '.',
    include: ['src/test/ts/**/*.test.ts'],
    reporters: ['default', ['junit', { outputFile: 'target/test-reports/TEST-console.xml' }]],
  },
});

import { defineConfig } from 'vitest/config';

export default defineConfig({
  cacheDir: 'target/vite',
  test: {
    include: ['src/test/browser/**/*.test.ts'],
    globalSetup: 'src/test/browser/support/setup.ts',
    // The files share one cluster.
    fileParallelism: false,
    // Loading Playwright again would cost more than a second for each file.
    isolate: false,
    setupFiles: 'src/test/browser/support/teardown.ts',
    testTimeout: 240_000,
    hookTimeout: 240_000,
    expect: { poll: { timeout: 60_000, interval: 200 } },
    reporters: ['verbose', 'junit'],
    // Not an option of the reporter, which --outputFile could not override.
    outputFile: { junit: 'target/test-reports/TEST-browser.xml' },
  },
});

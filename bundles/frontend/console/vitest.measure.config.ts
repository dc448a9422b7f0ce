import { defineConfig } from 'vitest/config';

export default defineConfig({
  cacheDir: 'target/vite',
  test: {
    include: ['src/test/browser/*.measure.ts'],
    setupFiles: 'src/test/browser/support/teardown.ts',
    testTimeout: 1_800_000,
    hookTimeout: 300_000,
    reporters: 'verbose',
  },
});

/** Runs for each test file. */

import { afterAll } from 'vitest';
import { closeBrowser } from './browser';

afterAll(closeBrowser);

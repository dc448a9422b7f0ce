/** The three kinds of firewall files. */

import type { Need } from '../../api/rights';

export interface Scope {
  kind: 'cluster' | 'node' | 'guest';
  /** Completes a title such as "Add a rule to …". */
  name: string;
  /** The path in the API. */
  route: string;
  /** The path in the cluster file system. */
  file: string;
  /** The privilege for changes. */
  needs: Need;
}

export interface Setting {
  name: string;
  label: string;
  /** The value that applies if the file does not set the option. */
  fallback: string;
  /** Without them, the option is a flag or free text. */
  options?: string[];
}

export const ACTIONS = ['ACCEPT', 'DROP', 'REJECT'];
export const LOG_LEVELS = ['nolog', 'emerg', 'alert', 'crit', 'err', 'warning', 'notice', 'info', 'debug'];

const POLICIES: Setting[] = [
  { name: 'policy_in', label: 'Inbound policy', fallback: 'DROP', options: ACTIONS },
  { name: 'policy_out', label: 'Outbound policy', fallback: 'ACCEPT', options: ACTIONS },
];
const LOGGING: Setting[] = [
  { name: 'log_level_in', label: 'Inbound log level', fallback: 'nolog', options: LOG_LEVELS },
  { name: 'log_level_out', label: 'Outbound log level', fallback: 'nolog', options: LOG_LEVELS },
];
const NDP: Setting = { name: 'ndp', label: 'Neighbor discovery', fallback: '1' };
const enable = (fallback: string): Setting => ({ name: 'enable', label: 'Enabled', fallback });

export const SETTINGS: Record<Scope['kind'], Setting[]> = {
  cluster: [
    enable('0'),
    ...POLICIES,
    { name: 'log_ratelimit', label: 'Log rate limit', fallback: 'enable=1,rate=1/second,burst=5' },
  ],
  node: [
    enable('1'),
    NDP,
    { name: 'nosmurfs', label: 'Smurf filter', fallback: '1' },
    { name: 'tcpflags', label: 'TCP flags filter', fallback: '0' },
    ...LOGGING,
  ],
  guest: [
    enable('0'),
    ...POLICIES,
    { name: 'macfilter', label: 'MAC filter', fallback: '1' },
    { name: 'ipfilter', label: 'IP filter', fallback: '0' },
    { name: 'dhcp', label: 'DHCP', fallback: '1' },
    NDP,
    { name: 'radv', label: 'Router advertisements', fallback: '0' },
    ...LOGGING,
  ],
};

export function isFlag({ fallback }: Setting): boolean {
  return fallback === '0' || fallback === '1';
}

/** Returns the value of an option, with a flag as the node reads it. */
export function effective(setting: Setting, value: string | number | undefined): string {
  if (value === undefined) {
    return setting.fallback;
  }
  if (!isFlag(setting)) {
    return String(value);
  }
  if (typeof value === 'number') {
    return value === 0 ? '0' : '1';
  }
  return setting.name === 'enable' ? '1' : setting.fallback;
}

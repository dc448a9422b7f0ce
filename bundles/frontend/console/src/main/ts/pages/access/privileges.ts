/** Condenses the reply of `/access/permissions`. */

import type { Privileges } from '../../api/rights';

export interface PrivilegeRow {
  path: string;
  text: string;
}

function describe(privileges: Record<string, number>, onlyPropagated = false): string {
  return Object.entries(privileges)
    .filter(([, propagates]) => propagates || !onlyPropagated)
    .map(([name, propagates]) => (propagates ? name : `${name} (this path only)`))
    .sort()
    .join(', ');
}

/** Lists the paths whose privileges differ from those that they inherit. */
export function privilegeRows(all: Privileges): PrivilegeRow[] {
  const inherited = (path: string): string => {
    const parent = path.slice(0, path.lastIndexOf('/')) || '/';
    return path === '/' ? '' : all[parent] ? describe(all[parent], true) : inherited(parent);
  };
  return Object.entries(all)
    .filter(([path, privileges]) => describe(privileges) !== inherited(path))
    .map(([path, privileges]) => ({ path, text: describe(privileges) || 'None' }))
    .sort((a, b) => a.path.localeCompare(b.path));
}

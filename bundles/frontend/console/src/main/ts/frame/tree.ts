/** Arranges the resources as a tree. */

import { compareText, isGuest, nameOf, statusOf, type Resource } from '../api/resources';
import type { IconName } from '../ui/Icon';
import { DATACENTER, link, subjectOf } from './links';

export const VIEWS = ['server', 'folder', 'pool'] as const;
export type View = (typeof VIEWS)[number];

export interface Branch {
  /** The address of the object's first page. */
  href: string;
  label: string;
  icon: IconName;
  status?: string;
  children: Branch[];
}

/** A visible line of the tree. */
export interface Line {
  branch: Branch;
  level: number;
  parent?: Line;
  /** Among its siblings, from 1. */
  position: number;
  expanded: boolean;
}

const FOLDERS: Record<Resource['type'], string> = {
  node: 'Nodes',
  qemu: 'Virtual machines',
  lxc: 'Containers',
  storage: 'Storage',
  pool: 'Pools',
};

const RANKS: Record<Resource['type'], number> = { node: 0, qemu: 1, lxc: 1, storage: 2, pool: 3 };

/** Orders nodes, guests by ID, storage and pools. */
export function inOrder(resources: Resource[]): Resource[] {
  return resources.toSorted(
    (a, b) => RANKS[a.type] - RANKS[b.type] || (isGuest(a) && isGuest(b) ? a.vmid - b.vmid : compareText(nameOf(a), nameOf(b))),
  );
}

function branchOf(resource: Resource): Branch {
  const status = resource.type === 'pool' ? undefined : statusOf(resource);
  return { href: link(subjectOf(resource)), label: nameOf(resource), icon: resource.type, status, children: [] };
}

/** Returns the branches of the `parents`, each with its members, and then the members without a parent. */
function nest(parents: Resource[], members: Resource[], parentOf: (member: Resource) => string | undefined): Branch[] {
  const byName = new Map(parents.map((parent) => [nameOf(parent), branchOf(parent)]));
  const top = [...byName.values()];
  for (const member of members) {
    (byName.get(parentOf(member) ?? '')?.children ?? top).push(branchOf(member));
  }
  return top;
}

export function buildTree(resources: Resource[], view: View): Branch {
  const all = inOrder(resources);
  const ofType = (type: string) => all.filter((one) => one.type === type);
  const children = {
    server: () =>
      nest(
        ofType('node'),
        all.filter(({ type }) => type !== 'node'),
        (member) => (member.type === 'pool' ? undefined : member.node),
      ),
    pool: () => nest(ofType('pool'), all.filter(isGuest), (member) => (isGuest(member) ? member.pool : undefined)),
    folder: () =>
      Object.entries(FOLDERS)
        .map(([type, label]): Branch => ({
          href: link(DATACENTER, 'resources', { type }),
          label,
          icon: 'folder',
          children: ofType(type).map(branchOf),
        }))
        .filter((folder) => folder.children.length > 0),
  }[view]();
  return { href: link(DATACENTER), label: 'Datacenter', icon: 'datacenter', children };
}

export function visibleLines(root: Branch, isExpanded: (branch: Branch) => boolean): Line[] {
  const lines: Line[] = [];
  const visit = (branch: Branch, position: number, parent?: Line) => {
    const line = {
      branch,
      position,
      parent,
      level: (parent?.level ?? 0) + 1,
      expanded: branch.children.length > 0 && isExpanded(branch),
    };
    lines.push(line);
    if (line.expanded) {
      branch.children.forEach((child, index) => visit(child, index + 1, line));
    }
  };
  visit(root, 1);
  return lines;
}

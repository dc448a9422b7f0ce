import type { VNode } from 'preact';
import { useQuery } from '../api/query';
import { useClusterStatus } from '../api/resources';
import { logout, user } from '../api/session';
import { Icon } from '../ui/Icon';
import { theme } from '../ui/preferences';
import { Search } from './Search';
import { DATACENTER, link } from './links';

export function Header({ treeShown, onToggleTree }: { treeShown: boolean; onToggleTree: () => void }): VNode {
  const version = useQuery<{ quorate: string }>('version', { seconds: 0, events: false }).data?.quorate;
  const status = useClusterStatus().data;
  const cluster = status?.find(({ type }) => type === 'cluster')?.name;
  const local = status?.find((entry) => entry.local)?.name;
  return (
    <header class="top">
      <button type="button" class="skip" onClick={() => document.getElementById('page')?.focus()}>
        Skip to the page
      </button>
      <button type="button" class="tree-toggle" aria-label="Resource tree" aria-expanded={treeShown} onClick={onToggleTree}>
        <Icon name="menu" />
      </button>
      <a class="brand" href={link(DATACENTER)}>
        <img src="/icon.svg" alt="" /> <strong>Quorate</strong> <span class="quiet">{version}</span>
      </a>
      <Search />
      <span class="served quiet">
        {local && (cluster ? `Cluster ${cluster}, served by ${local}` : `Standalone node ${local}`)}
      </span>
      <select
        aria-label="Theme"
        value={theme.value}
        onChange={(event) => (theme.value = event.currentTarget.value as typeof theme.value)}
      >
        <option value="system">System theme</option>
        <option value="light">Light</option>
        <option value="dark">Dark</option>
      </select>
      <span class="account">
        <a href={link(DATACENTER, 'account')}>{user.value}</a>
        <button type="button" onClick={logout}>
          Log out
        </button>
      </span>
    </header>
  );
}

import { h } from 'preact';
import { auditsCluster, type Page } from '../../frame/page';
import { address } from '../../frame/router';
import { usePanelList } from './panels';

const PANEL = 'panel-';

export const datacenter: Page[] = [
  { id: 'plugins', title: 'Plugins', group: 'Configuration', needs: auditsCluster, load: () => import('./Plugins') },
];

function pageOf(plugin: string, title: string): Page {
  const load = async () => {
    const { PanelPage } = await import('./PanelPage');
    return { default: () => h(PanelPage, { plugin }) };
  };
  return { id: PANEL + plugin, title, group: 'Plugins', load };
}

/** Returns the panels of plugins. The one in the address stays while it is missing, to explain that and to await its return. */
export function usePanels(): Page[] {
  const pages = (usePanelList().data ?? []).map(({ plugin, title }) => pageOf(plugin, title));
  const { page } = address.value;
  const isMissing = page.startsWith(PANEL) && !pages.some(({ id }) => id === page);
  return isMissing ? [...pages, pageOf(page.slice(PANEL.length), 'Panel')] : pages;
}

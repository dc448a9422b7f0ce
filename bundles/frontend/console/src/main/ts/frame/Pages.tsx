import type { ComponentChildren, ComponentType, VNode } from 'preact';
import { useEffect, useErrorBoundary, useRef, useState } from 'preact/hooks';
import { belowProxmox } from '../api/host';
import { denial } from '../api/rights';
import { Icon, type IconName } from '../ui/Icon';
import { Buttons, Loading } from '../ui/Layout';
import { Notice } from '../ui/Status';
import { link } from './links';
import type { Page } from './page';
import { address } from './router';

function Content<P extends object>({ page, props }: { page: Page<P>; props: P }): VNode {
  const [loaded, setLoaded] = useState<{ Component?: ComponentType<P>; failed?: boolean }>({});
  const [fault] = useErrorBoundary(console.error) as [unknown, unknown];
  const { load } = useRef(page).current;
  useEffect(() => {
    load().then(
      (module) => setLoaded({ Component: module.default }),
      () => setLoaded({ failed: true }),
    );
  }, [load]);
  if (fault || loaded.failed) {
    const cause = fault instanceof Error ? fault.message : 'the node is not responding, or has been upgraded';
    return <Notice tone="bad">This page cannot be shown: {cause}. Reload it in the browser.</Notice>;
  }
  return loaded.Component ? <loaded.Component {...props} /> : <Loading />;
}

/** The IDs of the pages that are not offered below Proxmox VE. */
const PROXMOX_PAGES = [
  'resources',
  'pools',
  'ha',
  'ha-rules',
  'fencing',
  'firewall',
  'storage',
  'replication',
  'backup',
  'options',
  'notifications',
];

const isOmitted = (id: string) => belowProxmox && PROXMOX_PAGES.includes(id);

export function ManagedByProxmox(): VNode {
  return <Notice tone="info">Proxmox VE manages this. Use its web interface.</Notice>;
}

interface Props<P> {
  icon: IconName;
  title: string;
  /** Shown after the title. */
  status?: ComponentChildren;
  actions?: ComponentChildren;
  pages: Page<P>[];
  props: P;
}

/** The title of the selected object, the menu of its pages, and the page that the address names. */
export function Pages<P extends object>({ icon, title, status, actions, pages: all, props }: Props<P>): VNode {
  const { subject, page: id } = address.value;
  const pages = all.filter((one) => one.applies?.(props) ?? true);
  const offered = pages.filter((one) => !isOmitted(one.id) && !denial(one.needs?.(props)));
  const page = id ? pages.find((one) => one.id === id) : offered[0];
  const denied = denial(page?.needs?.(props));
  const key = link(subject, page?.id);
  const menu = useRef<HTMLElement>(null);

  useEffect(() => {
    document.title = [page?.title, title, 'Quorate'].filter(Boolean).join(' · ');
    menu.current?.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest', inline: 'nearest' });
  }, [page?.title, title]);

  return (
    <>
      <div class="subject">
        <h1>
          <Icon name={icon} /> {title}
        </h1>
        {status}
        <Buttons>{actions}</Buttons>
      </div>
      <nav ref={menu} class="menu" aria-label="Pages">
        {offered.map((one, index) => [
          one.group !== offered[index - 1]?.group && <span key={`group ${one.id}`}>{one.group}</span>,
          <a key={one.id} href={link(subject, one.id)} aria-current={one === page ? 'page' : undefined}>
            {one.title}
          </a>,
        ])}
      </nav>
      <div key={key} id="page" class="page" tabIndex={0}>
        {!page && <Notice tone="warn">There is no such page. Select one from the menu.</Notice>}
        {denied && <Notice tone="warn">{denied}</Notice>}
        {page && !denied && (isOmitted(page.id) ? <ManagedByProxmox /> : <Content page={page} props={props} />)}
      </div>
    </>
  );
}

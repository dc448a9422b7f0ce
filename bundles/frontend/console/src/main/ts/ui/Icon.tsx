import type { VNode } from 'preact';

const CIRCLE = 'M8 1.5a6.5 6.5 0 1 0 0 13 6.5 6.5 0 0 0 0-13z';

const PATHS = {
  datacenter: 'M2 2h12v3H2zM2 6.5h12v3H2zM2 11h12v3H2z',
  node: 'M4 1.5h8v13H4zM6 4.5h4M6 7h4M8 11.5v.5',
  qemu: 'M1.5 2.5h13v8.5h-13zM5.5 14h5M8 11v3',
  lxc: 'M8 1.5l6 3v7l-6 3-6-3v-7zM2 4.5l6 3 6-3M8 7.5v7',
  storage: 'M2.5 4c0-3 11-3 11 0v8c0 3-11 3-11 0zM2.5 4c0 3 11 3 11 0M2.5 8c0 3 11 3 11 0',
  pool: 'M2 2h5.5l7 7-5.5 5.5-7-7zM5 5v.2',
  folder: 'M1.5 3h5l1.5 2h6.5v8h-13z',
  file: 'M3.5 1.5h6l3 3v10h-9zM9.5 1.5v3h3',
  closed: 'M6 3.5l4.5 4.5L6 12.5',
  open: 'M3.5 6l4.5 4.5L12.5 6',
  menu: 'M2 4h12M2 8h12M2 12h12',
  good: `${CIRCLE}M5 8.2l2.2 2.2L11 6`,
  warn: 'M8 2l6.5 12h-13zM8 6.5v3.5M8 12v.2',
  bad: `${CIRCLE}M5.7 5.7l4.6 4.6M10.3 5.7l-4.6 4.6`,
  info: `${CIRCLE}M8 7.5v4M8 5v.2`,
  quiet: `${CIRCLE}M5.5 8h5`,
};

export type IconName = keyof typeof PATHS;

/** A decorative icon in the color of the text. */
export function Icon({ name }: { name: IconName }): VNode {
  return (
    <svg class="icon" viewBox="0 0 16 16" aria-hidden="true">
      <path d={PATHS[name]} />
    </svg>
  );
}

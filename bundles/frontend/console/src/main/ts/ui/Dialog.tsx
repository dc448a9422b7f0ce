import { signal } from '@preact/signals';
import type { ComponentChildren, VNode } from 'preact';
import { useId, useLayoutEffect, useRef } from 'preact/hooks';

interface Props {
  title: string;
  /** Called for the Escape key. Without it, the dialog cannot be dismissed. */
  onClose?: () => void;
  wide?: boolean;
  children: ComponentChildren;
}

/** A modal dialog, which is open while it is rendered. */
export function Dialog({ title, onClose, wide, children }: Props): VNode {
  const element = useRef<HTMLDialogElement>(null);
  const heading = useId();
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    dialog?.querySelector<HTMLElement>('input:enabled, select:enabled, textarea:enabled, button[type=submit]')?.focus();
    return () => dialog?.close(); // returns the focus
  }, []);
  const closed = ({ currentTarget: dialog }: { currentTarget: HTMLDialogElement }) => {
    if (dialog.isConnected) {
      return onClose ? onClose() : dialog.showModal();
    }
  };
  return (
    <dialog ref={element} class={wide ? 'wide' : undefined} aria-labelledby={heading} onClose={closed}>
      <h2 id={heading}>{title}</h2>
      {children}
    </dialog>
  );
}

const shown = signal<{ key: number; content: VNode } | undefined>(undefined);
let opened = 0;

/** Shows a dialog outside the page, where it survives when a live update removes the button that opened it. */
export function openDialog(render: (close: () => void) => VNode): void {
  const key = ++opened;
  const close = () => {
    if (shown.value?.key === key) {
      shown.value = undefined;
    }
  };
  shown.value = { key, content: render(close) };
}

/** Renders the dialog of {@link openDialog}. */
export function DialogHost(): VNode {
  return <div key={shown.value?.key}>{shown.value?.content}</div>;
}

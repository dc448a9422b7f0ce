import type { VNode } from 'preact';
import { useState } from 'preact/hooks';
import { belowProxmox } from '../api/host';

/** A text, such as a secret or a command, with a button that copies it. */
export function Copy({ label, text }: { label: string; text: string }): VNode {
  const [outcome, setOutcome] = useState({ text: '', label: '' });
  const copy = () =>
    navigator.clipboard.writeText(text).then(
      () => setOutcome({ text, label: 'Copied' }),
      () => setOutcome({ text, label: 'Copying failed' }),
    );
  return (
    <div class="copy" role="group" aria-label={label}>
      <span class="quiet">{label}</span>
      <code>{text}</code>
      <button type="button" class="small" onClick={() => void copy()}>
        {outcome.text === text && outcome.label ? outcome.label : 'Copy'}
      </button>
    </div>
  );
}

/** The command line that is equivalent to an action or a view. */
export function Command({ text }: { text: string }): VNode {
  // Proxmox's programs of these names lack Quorate's routes and commands.
  const line = belowProxmox ? text.replace(/^(pvesh|pvecm) /gm, 'quorate $&') : text;
  return <Copy label="Command line" text={line} />;
}

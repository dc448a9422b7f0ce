import type { ComponentChildren, VNode } from 'preact';
import { Icon } from './Icon';
import { bytes, percent } from './format';

export type Tone = 'good' | 'warn' | 'bad' | 'info' | 'quiet';

/** A short state, with an icon so that it does not depend on color. */
export function Status({ tone, children }: { tone: Tone; children: ComponentChildren }): VNode {
  return (
    <span class={`status ${tone}`}>
      <Icon name={tone} />
      <span>{children}</span>
    </span>
  );
}

/** A message in a box. Screen readers announce a bad one. */
export function Notice({ tone, children }: { tone: Tone; children: ComponentChildren }): VNode {
  return (
    <div class={`notice ${tone}`} role={tone === 'bad' ? 'alert' : undefined}>
      <Icon name={tone} />
      <div>{children}</div>
    </div>
  );
}

/** Returns the tone of a resource's status. */
export function toneOf(status: string): Tone {
  if (['online', 'running', 'available'].includes(status)) {
    return 'good';
  }
  if (['offline', 'io-error', 'internal-error', 'guest-panicked', 'watchdog'].includes(status)) {
    return 'bad';
  }
  return ['stopped', 'template', 'unknown'].includes(status) ? 'quiet' : 'warn';
}

/** Returns `used / total`, if both are known. It is at most 1, although older nodes count QEMU's own memory for a VM. */
export function shareOf(used: number | undefined, total: number | undefined): number | undefined {
  return used === undefined || !total ? undefined : Math.min(1, used / total);
}

/** A bar for a share between 0 and 1. `total` is the capacity in bytes. */
export function Usage({ share, total }: { share: number | undefined; total?: number }): VNode {
  if (share === undefined) {
    return <span class="quiet">{total ? bytes(total) : ''}</span>;
  }
  return (
    <span class="usage">
      <span class="bar" aria-hidden="true">
        <span class={share >= 0.9 ? 'bad' : share >= 0.8 ? 'warn' : ''} style={{ width: percent(Math.min(1, share)) }} />
      </span>
      {percent(share)}
      {total !== undefined && <span class="quiet">of {bytes(total)}</span>}
    </span>
  );
}

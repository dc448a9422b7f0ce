import type RFB from '@novnc/novnc';
import type { VNode } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { GuestResource } from '../../api/resources';
import { Button } from '../../ui/Action';
import { Failure, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { pathOf, titleOf } from '../guest/guest';
import '../terminal/terminal.css';
import { show, type Display } from './display';

/** The X11 keysyms by key code, for the combinations with Ctrl+Alt that the user's own system intercepts. */
const KEYS = { Delete: 0xffff, F1: 0xffbe, F2: 0xffbf };

function holdCtrlAlt(client: RFB, down: boolean): void {
  client.sendKey(0xffe3, 'ControlLeft', down);
  client.sendKey(0xffe9, 'AltLeft', down);
}

function sendCtrlAlt(client: RFB, code: string, keysym: number): void {
  holdCtrlAlt(client, true);
  client.sendKey(keysym, code);
  holdCtrlAlt(client, false);
  client.focus();
}

/** The display, keyboard and mouse of a VM. The connection follows the VM to another node. */
export default function Screen({ guest }: { guest: GuestResource }): VNode {
  const path = pathOf(guest);
  const stopped = guest.status === 'stopped';
  const target = useRef<HTMLDivElement>(null);
  const [{ client, error }, setDisplay] = useState<Display>({});
  const [attempt, setAttempt] = useState(0);
  useEffect(() => {
    const connection = new AbortController();
    setDisplay({});
    if (!stopped) {
      void show(target.current!, path, connection.signal, setDisplay);
    }
    return () => connection.abort();
  }, [path, stopped, attempt]);
  useEffect(() => {
    const canvas = target.current?.querySelector('canvas');
    canvas?.setAttribute('tabindex', '0');
    // A reconnection must not redirect what the user is typing elsewhere.
    if (document.activeElement?.matches('body, a')) {
      client?.focus();
    }
  }, [client]);

  const releaseKeyboard = (event: KeyboardEvent) => {
    if (client && event.ctrlKey && event.altKey && event.code === 'KeyG') {
      event.stopPropagation();
      holdCtrlAlt(client, false);
      document.getElementById('page')?.focus();
    }
  };
  const unavailable = !client && 'The screen is not connected.';
  const actions = (
    <>
      <span role="status">
        <Status tone={client ? 'good' : 'quiet'}>
          {client ? 'Connected' : stopped || error ? 'Not connected' : 'Connecting…'}
        </Status>
      </span>
      {error && <Button label="Reconnect" kind="primary" onClick={() => setAttempt(attempt + 1)} />}
      {Object.entries(KEYS).map(([code, keysym]) => (
        <Button
          key={code}
          label={`Ctrl+Alt+${code.slice(0, 3)}`}
          unavailable={unavailable}
          onClick={() => sendCtrlAlt(client!, code, keysym)}
        />
      ))}
      <Button
        label="Full screen"
        unavailable={unavailable}
        onClick={() => void target.current?.requestFullscreen().then(() => client?.focus())}
      />
    </>
  );
  return (
    <div class="terminal-panel">
      <Section title={`Screen of ${titleOf(guest)}`} actions={actions}>
        {stopped && <Notice tone="info">The VM is stopped. Its screen appears when it starts.</Notice>}
        {error && <Failure error={error} />}
        <div class="terminal-frame">
          <div ref={target} class="terminal-screen" role="application" aria-label="Screen" onKeyDownCapture={releaseKeyboard} />
        </div>
        <p class="terminal-help quiet">
          <span>
            Click the screen to type into it. <kbd>Ctrl+Alt+G</kbd> releases the keyboard.
          </span>
        </p>
      </Section>
    </div>
  );
}

import type { ComponentChildren, VNode } from 'preact';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { Button } from '../../ui/Action';
import { Command } from '../../ui/Copy';
import { Failure, Section } from '../../ui/Layout';
import { Notice, Status } from '../../ui/Status';
import { sentence } from '../../ui/format';
import { connectionOf, screenReader, type State, type Target } from './connection';
import './terminal.css';

interface Props {
  title: string;
  /** Identifies the terminal. It keeps its session and its output while another page is shown. */
  name: string;
  target: Target;
  /** The reason why a connection is impossible now. */
  unavailable?: string | false;
  /** The equivalent command line. */
  cli: string;
  /** Controls before the button. */
  choices?: ComponentChildren;
  /** Describes the terminal until the first connection. */
  children: ComponentChildren;
}

function Phase({ state }: { state: State }): VNode {
  if (state.phase === 'open') {
    return state.trouble ? <Status tone="warn">Interrupted</Status> : <Status tone="good">Connected</Status>;
  }
  return <Status tone="quiet">{state.phase === 'connecting' ? 'Connecting…' : 'Not connected'}</Status>;
}

/** A terminal with its state, and the button that connects or disconnects it. */
export function TerminalPanel({ title, name, target, unavailable, cli, choices, children }: Props): VNode {
  const connection = connectionOf(name);
  const state = connection.state.value;
  const screen = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => connection.attach(screen.current!), [connection]);

  const button =
    state.phase === 'open' ? (
      <Button label="Disconnect" onClick={() => connection.disconnect()} />
    ) : (
      <Button
        label={state.phase === 'closed' ? 'Reconnect' : 'Connect'}
        kind="primary"
        unavailable={state.phase === 'connecting' ? 'Connecting…' : unavailable}
        onClick={() => void connection.connect(target)}
      />
    );
  const actions = (
    <>
      <span role="status">
        <Phase state={state} />
      </span>
      {choices}
      {button}
    </>
  );
  return (
    <div class="terminal-panel">
      <Section title={title} actions={actions}>
        {state.phase === 'refused' && <Failure error={state.error} />}
        {state.phase === 'open' && state.trouble && <Notice tone="warn">Trying again: {sentence(state.trouble)}</Notice>}
        {state.phase === 'closed' && state.reason && <Notice tone="info">The session has ended: {sentence(state.reason)}</Notice>}
        {unavailable && !connection.isActive && <Notice tone="warn">{unavailable}</Notice>}
        <div class="terminal-frame">
          <div ref={screen} class="terminal-screen" />
          {state.phase === 'new' && (
            <div class="terminal-intro">
              {children}
              <Command text={cli} />
            </div>
          )}
        </div>
        <div class="terminal-help quiet">
          <span>
            <kbd>Shift+Tab</kbd> leaves the terminal, <kbd>Ctrl+Insert</kbd> copies, and <kbd>Ctrl+Shift+V</kbd> pastes.
          </span>
          <label>
            <input
              type="checkbox"
              checked={screenReader.value === 'on'}
              onChange={(event) => (screenReader.value = event.currentTarget.checked ? 'on' : 'off')}
            />
            Screen reader mode
          </label>
        </div>
      </Section>
    </div>
  );
}

/** Terminals with their sessions. They outlive their page, so that a shell keeps running while the user looks elsewhere. */

import { effect, signal } from '@preact/signals';
import { FitAddon } from '@xterm/addon-fit';
import type { Terminal } from '@xterm/xterm';
import { ApiError, route, type Params } from '../../api/http';
import { expired, send } from '../../api/session';
import { isDark, preference } from '../../ui/preferences';
import { currentTheme, openScreen } from './screen';
import { Stream, type Size } from './stream';

/** What to connect to. */
export interface Target {
  node: string;
  /** The route below `/nodes/NODE/terminals`. */
  kind: string;
  params?: Params;
}

export type State =
  | { phase: 'new' | 'connecting' }
  | { phase: 'open'; trouble?: string }
  | { phase: 'closed'; reason?: string }
  | { phase: 'refused'; error: ApiError };

export const screenReader = preference('terminal.reader', ['off', 'on']);

/** The API's limit for columns and rows. */
const MAX_SIZE = 1000;

/** Undoes what a program may have left behind: the alternate screen, mouse reports, bracketed paste, a hidden cursor and colors. */
const RESET_MODES = '\x1b[?1047l\x1b[?1000l\x1b[!p';

const connections = new Map<string, Connection>();

export class Connection {
  readonly state = signal<State>({ phase: 'new' });
  private readonly element = document.createElement('div');
  private readonly fit = new FitAddon();
  private terminal?: Terminal;
  private stream?: Stream;

  get isActive(): boolean {
    return ['connecting', 'open'].includes(this.state.value.phase);
  }

  /** Shows the terminal in `parent`. Returns the function that removes it again. */
  attach(parent: HTMLElement): () => void {
    parent.append(this.element);
    const observer = new ResizeObserver(() => this.fit.fit());
    observer.observe(parent);
    const wake = () => this.stream?.wake();
    document.addEventListener('visibilitychange', wake);
    wake();
    const stopOptions = effect(() => {
      const wanted = { dark: isDark.value, phase: this.state.value.phase, reader: screenReader.value };
      if (this.terminal) {
        this.terminal.options = {
          theme: currentTheme(),
          disableStdin: wanted.phase !== 'open',
          screenReaderMode: wanted.reader === 'on',
        };
      }
    });
    return () => {
      stopOptions();
      observer.disconnect();
      document.removeEventListener('visibilitychange', wake);
      this.element.remove();
    };
  }

  /** Opens a session. The output of an earlier one stays above it. */
  async connect({ node, kind, params }: Target): Promise<void> {
    const terminal = (this.terminal ??= this.createTerminal());
    this.state.value = { phase: 'connecting' };
    const base = route`nodes/${node}/terminals`;
    try {
      const { id } = await send<{ id: string }>({
        method: 'POST',
        path: `${base}/${kind}`,
        params: { ...params, ...sizeOf(terminal) },
      });
      terminal.write(terminal.buffer.active.cursorX > 0 ? `${RESET_MODES}\r\n` : RESET_MODES);
      this.stream = this.createStream(`${base}/${route`sessions/${id}`}`, terminal);
      this.stream.resize(sizeOf(terminal)); // it may have changed during the request
      this.state.value = { phase: 'open' };
      terminal.focus();
    } catch (thrown) {
      this.state.value = { phase: 'refused', error: ApiError.of(thrown) };
    }
  }

  disconnect(): void {
    this.stream?.close();
    this.state.value = { phase: 'closed' };
  }

  private createTerminal(): Terminal {
    const terminal = openScreen(this.element);
    terminal.loadAddon(this.fit);
    this.fit.fit();
    terminal.onData((text) => this.stream?.write(new TextEncoder().encode(text)));
    terminal.onBinary((text) => this.stream?.write(Uint8Array.from(text, (character) => character.charCodeAt(0))));
    terminal.onResize(() => this.stream?.resize(sizeOf(terminal)));
    return terminal;
  }

  private createStream(path: string, terminal: Terminal): Stream {
    return new Stream(path, {
      send: (request) => (expired.peek() ? Promise.reject(new ApiError(401, 'the login has expired')) : send(request)),
      show: (bytes) => new Promise((done) => terminal.write(bytes, done)),
      isWatched: () => this.element.isConnected && !document.hidden,
      onTrouble: (trouble) => (this.state.value = { phase: 'open', trouble }),
      onEnd: (reason) => (this.state.value = { phase: 'closed', reason }),
    });
  }
}

function sizeOf({ cols, rows }: Terminal): Size {
  return { columns: Math.min(cols, MAX_SIZE), rows: Math.min(rows, MAX_SIZE) };
}

/** Returns the terminal with this name, which is created on first use. */
export function connectionOf(name: string): Connection {
  const connection = connections.get(name) ?? new Connection();
  connections.set(name, connection);
  return connection;
}

addEventListener('pagehide', () => connections.forEach((connection) => connection.isActive && connection.disconnect()));

// Ctrl+W deletes a word in a shell, but closes the tab in a browser.
addEventListener('beforeunload', (event) => {
  if ([...connections.values()].some(({ isActive }) => isActive)) {
    event.preventDefault();
  }
});

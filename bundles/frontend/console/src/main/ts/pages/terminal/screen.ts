/** Adapts xterm.js to the content security policy and the theme. */

import { Terminal, type ITheme } from '@xterm/xterm';
import '@xterm/xterm/css/xterm.css';
import { styleNonce } from '../../ui/nonce';
import { themeColor } from '../../ui/preferences';

// xterm.js colors text with style attributes. The policy refuses them, but admits the same declarations through `style`.
HTMLSpanElement.prototype.setAttribute = function (this: HTMLSpanElement, name: string, value: string): void {
  if (name === 'style') {
    this.style.cssText = value;
  } else {
    Element.prototype.setAttribute.call(this, name, value);
  }
};

/** Gives the nonce to the style elements that `action` creates. The option `documentOverride` does not reach all of them. */
function withStyleNonce(action: () => void): void {
  const create = document.createElement.bind(document);
  const value = (name: string) => Object.assign(create(name), name === 'style' ? { nonce: styleNonce } : {});
  Object.defineProperty(document, 'createElement', { value, configurable: true });
  try {
    action();
  } finally {
    Reflect.deleteProperty(document, 'createElement');
  }
}

export function currentTheme(): ITheme {
  return {
    background: themeColor('ground'),
    foreground: themeColor('text'),
    cursor: themeColor('text'),
    cursorAccent: themeColor('ground'),
    selectionBackground: `${themeColor('accent')}55`,
  };
}

/** Creates a terminal in an element of the document. Shift+Tab leaves it. */
export function openScreen(parent: HTMLElement): Terminal {
  const terminal = new Terminal({
    theme: currentTheme(),
    fontFamily: themeColor('mono'),
    fontSize: 13,
    minimumContrastRatio: 4.5,
    scrollback: 5000,
  });
  terminal.attachCustomKeyEventHandler((event) => !(event.key === 'Tab' && event.shiftKey));
  withStyleNonce(() => terminal.open(parent));
  return terminal;
}

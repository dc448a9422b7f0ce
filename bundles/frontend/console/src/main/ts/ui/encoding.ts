/** Hides a byte order mark and CRLF line endings from the editor, so that typing cannot damage them. */

const BOM = '\uFEFF';

export interface Encoding {
  bom: boolean;
  /** Whether every line ends with CRLF. Mixed line endings are shown as they are. */
  crlf: boolean;
}

export function encodingOf(text: string): Encoding {
  return { bom: text.startsWith(BOM), crlf: text.includes('\r\n') && !/(?<!\r)\n/.test(text) };
}

export function decode(text: string, { bom, crlf }: Encoding): string {
  const body = bom && text.startsWith(BOM) ? text.slice(1) : text;
  return crlf ? body.replaceAll('\r\n', '\n') : body;
}

export function encode(text: string, { bom, crlf }: Encoding): string {
  return (bom ? BOM : '') + (crlf ? text.replaceAll('\n', '\r\n') : text);
}

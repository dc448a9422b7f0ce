/** The secret of a TOTP factor, and its QR code. */

import qrcode from 'qrcode-generator';

const BASE32 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ234567';

/** Scanners need a blank margin of this many modules. */
const QUIET_ZONE = 4;

/** Returns 160 random bits in Base32. */
export function randomSecret(): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(32)), (byte) => BASE32[byte % BASE32.length]).join('');
}

/** Returns the URI that authenticator apps and the API accept. The defaults are SHA-1, six digits and 30 seconds. */
export function totpUri(userid: string, secret: string): string {
  return `otpauth://totp/Quorate:${encodeURIComponent(userid)}?secret=${secret}&issuer=Quorate`;
}

/** Returns the width of a QR code in modules, and an SVG path of its dark modules. */
export function qrDrawing(text: string): { size: number; path: string } {
  const code = qrcode(0, 'M');
  code.addData(text);
  code.make();
  const indexes = [...Array(code.getModuleCount()).keys()];
  const squares = indexes.flatMap((y) =>
    indexes.filter((x) => code.isDark(y, x)).map((x) => `M${x + QUIET_ZONE} ${y + QUIET_ZONE}h1v1h-1z`),
  );
  return { size: indexes.length + 2 * QUIET_ZONE, path: squares.join('') };
}

/** A bootable CD that fills the screen with blue, and then with the VGA color of each digit that is typed. */

const SECTOR = 2048;

const PROGRAM = [
  'b81300cd10', // mov ax, 0x13; int 0x10: 320 x 200 pixels
  '6800a007', // push 0xa000; pop es
  'b001', // mov al, 1
  '31ffb900faf3aa', // fill: xor di, di; mov cx, 64000; rep stosb
  '30e4cd16', // xor ah, ah; int 0x16: waits for a key
  '240febf1', // and al, 15; jmp fill
];

/** Returns an image with the El Torito structures that a BIOS reads, and no files. */
export function paintingIso(): Buffer {
  const image = Buffer.alloc(1024 * SECTOR);
  const [catalog, program] = [19, 20];
  image.write('\x01CD001\x01', 16 * SECTOR, 'latin1');
  image.write('\x00CD001\x01EL TORITO SPECIFICATION', 17 * SECTOR, 'latin1');
  image.writeUInt32LE(catalog, 17 * SECTOR + 71);
  image.write('\xffCD001\x01', 18 * SECTOR, 'latin1');
  image.write(`01${'00'.repeat(27)}aa5555aa`, catalog * SECTOR, 'hex'); // validation entry
  image.write('8800000000000400', catalog * SECTOR + 32, 'hex'); // bootable, no emulation, 4 x 512 bytes
  image.writeUInt32LE(program, catalog * SECTOR + 40);
  image.write(PROGRAM.join(''), program * SECTOR, 'hex');
  return image;
}

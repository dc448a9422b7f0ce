package org.quorate.tools.demo;

import java.util.HexFormat;

/** The disk of the demo's VM: a boot sector that counts the seconds in memory, and prints each count on the first serial port. */
final class CountingDisk {
    private static final int BYTES = 1 << 20;
    private static final int SIGNATURE_OFFSET = 510;

    private static final String CODE = String.join(
            "",
            "31c08ed88ed0bc007c", //   xor ax,ax; mov ds,ax; mov ss,ax; mov sp,0x7c00
            "a30005fb", //             mov [0x500],ax; sti
            "b91200f4e2fd", //         next: mov cx,18; wait: hlt; loop wait
            "ff060005a10005", //       inc word [0x500]; mov ax,[0x500]
            "bb0a00536a0db102", //     mov bx,10; push bx; push 13; mov cl,2
            "31d2f7f380c2305241", //   digit: xor dx,dx; div bx; add dl,'0'; push dx; inc cx
            "85c075f3", //             test ax,ax; jnz digit
            "baf80358eee2fc", //       mov dx,0x3f8; send: pop ax; out dx,al; loop send
            "ebd5"); //                jmp next

    private CountingDisk() {}

    static byte[] image() {
        var image = new byte[BYTES];
        var code = HexFormat.of().parseHex(CODE);
        System.arraycopy(code, 0, image, 0, code.length);
        image[SIGNATURE_OFFSET] = 0x55;
        image[SIGNATURE_OFFSET + 1] = (byte) 0xaa;
        return image;
    }
}

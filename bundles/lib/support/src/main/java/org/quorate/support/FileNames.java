package org.quorate.support;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;

/**
 * Converts file names between the kernel's bytes and the strings of the cluster file system, without loss. A byte that is not part of
 * valid UTF-8 is the lone surrogate {@code U+DC00} plus that byte, as in the store and on the wire.
 */
public final class FileNames {
    private static final int ESCAPE = 0xDC00;

    private FileNames() {}

    /** Returns the name that these bytes stand for. */
    public static String decode(byte[] bytes) {
        String name = new String(bytes, UTF_8);
        if (name.indexOf('\uFFFD') < 0) {
            return name;
        }
        var decoder = UTF_8.newDecoder();
        var in = ByteBuffer.wrap(bytes);
        var out = CharBuffer.allocate(bytes.length);
        while (decoder.decode(in, out, true).isError()) {
            out.put((char) (ESCAPE + (in.get() & 0xFF)));
        }
        return out.flip().toString();
    }

    /** Returns the bytes of a name. */
    public static byte[] encode(String name) {
        if (!hasSurrogate(name)) {
            return name.getBytes(UTF_8);
        }
        var out = new ByteArrayOutputStream();
        name.codePoints().forEach(point -> {
            if (point >= ESCAPE + 0x80 && point <= ESCAPE + 0xFF) {
                out.write(point - ESCAPE);
            } else {
                out.writeBytes(Character.toString(point).getBytes(UTF_8));
            }
        });
        return out.toByteArray();
    }

    /** Returns whether the name contains a surrogate, which may stand for an invalid byte. */
    public static boolean hasSurrogate(String name) {
        for (int i = 0; i < name.length(); i++) {
            if (Character.isSurrogate(name.charAt(i))) {
                return true;
            }
        }
        return false;
    }
}

package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.HexFormat;

/** The percent encoding of comments and descriptions, which fits any text into one line. */
public final class TextEncoding {
    private static final HexFormat HEX = HexFormat.of().withUpperCase();

    private TextEncoding() {}

    /** Encodes text as UTF-8, with {@code %}, {@code :} and every byte outside printable ASCII as {@code %XX}. */
    public static String encode(String text) {
        var encoded = new StringBuilder();
        for (byte b : text.getBytes(UTF_8)) {
            if (b < ' ' || b > '~' || b == '%' || b == ':') {
                encoded.append('%').append(HEX.toHexDigits(b));
            } else {
                encoded.append((char) b);
            }
        }
        return encoded.toString();
    }

    /** Decodes text. A percent sign without two hexadecimal digits stays as it is. */
    public static String decode(String encoded) {
        var in = encoded.getBytes(UTF_8);
        var out = new ByteArrayOutputStream(in.length);
        int at = 0;
        while (at < in.length) {
            if (in[at] == '%' && at + 2 < in.length && isHex(in[at + 1]) && isHex(in[at + 2])) {
                out.write(HexFormat.fromHexDigit(in[at + 1]) * 16 + HexFormat.fromHexDigit(in[at + 2]));
                at += 3;
            } else {
                out.write(in[at++]);
            }
        }
        return out.toString(UTF_8);
    }

    private static boolean isHex(byte b) {
        return HexFormat.isHexDigit(b);
    }
}

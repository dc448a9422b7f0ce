package org.quorate.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads the headers of untrusted disk images. QEMU must not see such an image first, because it opens the files that the header names. */
public final class ImageFiles {
    private static final int HEADER_BYTES = 16 * 1024;
    private static final int DYNAMIC_VHD = 3;

    /** The beginning of each known kind of file. Any other file is a raw image. */
    private static final Map<String, String> SIGNATURES = Map.of(
            "qcow2", "QFI\\xfb",
            "vmdk", "KDMV|COWD|[^\\x00]*(# Disk DescriptorFile|createType)",
            "vhdx", "vhdxfile",
            "vpc", "conectix",
            "vdi", ".{64}\\x7f\\x10\\xda\\xbe",
            "qed", "QED\\x00",
            "parallels", "WithoutFreeSpace|WithouFreSpacExt",
            "archive", "\\x1f\\x8b\\x08|\\xfd7zXZ|\\x28\\xb5\\x2f\\xfd|BZh.1AY|PK\\x03\\x04|7z\\xbc\\xaf|.{257}ustar");

    private ImageFiles() {}

    /** Returns QEMU's name for the format of a file, or {@code archive} for a packed or compressed one. */
    public static String detect(Path file) throws IOException {
        var text = new String(header(file), ISO_8859_1);
        return SIGNATURES.entrySet().stream()
                .filter(format -> Pattern.compile(format.getValue(), Pattern.DOTALL)
                        .matcher(text)
                        .lookingAt())
                .map(Map.Entry::getKey)
                .sorted()
                .findFirst()
                .orElse("raw");
    }

    /** Returns whether QEMU needs no other file to open an image in a format. False for an unsupported format. */
    public static boolean isSelfContained(Path file, String format) throws IOException {
        if (format.equals("raw")) {
            return true;
        }
        var header = ByteBuffer.wrap(header(file));
        var text = new String(header.array(), ISO_8859_1);
        return switch (format) {
            case "qcow2" -> {
                boolean backingFile = header.getLong(8) != 0;
                boolean dataFile = header.getInt(4) >= 3 && (header.getLong(72) & 4) != 0;
                yield text.startsWith("QFI\u00fb") && !backingFile && !dataFile;
            }
            // Without the magic number or a capacity, the file lists other files. Without a type, it is one part of a
            // disk.
            case "vmdk" ->
                text.startsWith("KDMV")
                        && header.getLong(12) != 0
                        && text.contains("createType")
                        && !text.contains("parentFileNameHint");
            case "vpc" -> header.getInt(60) == DYNAMIC_VHD;
            case "vdi", "vhdx" -> true; // QEMU refuses their differencing images
            default -> false;
        };
    }

    private static byte[] header(Path file) throws IOException {
        try (var input = Files.newInputStream(file)) {
            return Arrays.copyOf(input.readNBytes(HEADER_BYTES), HEADER_BYTES);
        }
    }
}

package org.quorate.pve.formats;

import java.util.OptionalLong;

/** The size of a new volume, as {@code pvesm alloc} and the API take it. */
public final class VolumeSize {
    /** The pattern of a size. No match overflows a number of bytes. */
    public static final String PATTERN = "[0-9]{1,15}K?|[0-9]{1,12}M|[0-9]{1,9}G|[0-9]{1,6}T";

    /** Describes {@link #PATTERN}. */
    public static final String RULE = "a number of KiB, or a number followed by M, G or T";

    private static final long BLOCK_BYTES = 4096;

    private VolumeSize() {}

    /** Returns the size in bytes, rounded up to whole blocks of 4 KiB as direct I/O needs them; empty if the text is not a size. */
    public static OptionalLong parse(String text) {
        if (!text.matches(PATTERN)) {
            return OptionalLong.empty();
        }
        int unit = Math.max(0, "KMGT".indexOf(text.charAt(text.length() - 1)));
        long bytes = Long.parseLong(text.replaceFirst("[KMGT]", "")) << (10 * (unit + 1));
        return OptionalLong.of(Math.ceilDiv(bytes, BLOCK_BYTES) * BLOCK_BYTES);
    }
}

package org.quorate.link.compress;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * A compression model as the link layer calls it. Services of this type are used, but new plugins implement
 * {@code org.quorate.spi.compression.Compression}, which has the same methods. Keeps no state between frames, so that several threads can
 * use it at once.
 */
@ConsumerType
public interface Compression {
    /** {@code totem.knet_compression_model}. */
    String name();

    /** The same as a number on the wire: 1 zlib, 2 lz4, 3 lz4hc, 4 lzo2, 5 lzma, 6 bzip2, 7 zstd. */
    int model();

    /** Whether it works on this machine. Asked when it is chosen, so that a library is loaded only if it is needed. */
    default boolean isAvailable() {
        return true;
    }

    /** Answers how many bytes it wrote to the begin of the output, or -1 if they do not fit. */
    int compress(byte[] in, int length, int level, byte[] out);

    /**
     * Answers how many bytes it wrote to the begin of the output, or -1 if they do not fit or the input is not of this kind.
     * The input is hostile.
     */
    int decompress(byte[] in, int at, int length, byte[] out);
}

package org.quorate.spi.compression;

import org.osgi.annotation.versioning.ConsumerType;

/**
 * Compresses and decompresses frames in one of knet's models. Register it as a whiteboard service. It must keep no state between frames,
 * because frames can be lost, and must be thread safe. The arrays are valid only during a call.
 */
@ConsumerType
public interface Compression {
    /** Returns the value of {@code totem.knet_compression_model} that selects this model. */
    String name();

    /** Returns knet's wire id for that name: 1 zlib, 2 lz4, 3 lz4hc, 4 lzo2, 5 lzma, 6 bzip2, 7 zstd. */
    int model();

    /** Returns whether the model works on this machine, for example whether its native library can be loaded. */
    default boolean isAvailable() {
        return true;
    }

    /**
     * Compresses the first {@code length} bytes of {@code in} to the start of {@code out}.
     *
     * @param level {@code totem.knet_compression_level}; 0 by default
     * @return the number of bytes written, or -1 if they do not fit; the frame is then sent uncompressed
     */
    int compress(byte[] in, int length, int level, byte[] out);

    /**
     * Decompresses {@code length} bytes of {@code in}, from index {@code at}, to the start of {@code out}. The input is untrusted.
     *
     * @return the number of bytes written, or -1 if they do not fit or the input is corrupt; the frame is then dropped
     */
    int decompress(byte[] in, int at, int length, byte[] out);
}

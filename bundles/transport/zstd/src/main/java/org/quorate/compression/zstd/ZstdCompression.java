package org.quorate.compression.zstd;

import com.github.luben.zstd.Zstd;
import com.github.luben.zstd.ZstdException;
import java.lang.System.Logger.Level;
import org.osgi.service.component.annotations.Component;
import org.quorate.link.compress.Compression;

/**
 * Frames of Zstandard. libknet ends with a fault when it gets one and is not itself configured for them: all nodes have the
 * same setting, or none sends them.
 */
@Component
public final class ZstdCompression implements Compression {
    private static final System.Logger LOG = System.getLogger(ZstdCompression.class.getName());

    /** The native code takes as long to load as a tenth of a node's start, so that waits for the first who wants it. */
    private static final class Library {
        static final boolean LOADED = load();

        private static boolean load() {
            try {
                return Zstd.maxCompressionLevel() > 0;
            } catch (LinkageError e) {
                LOG.log(Level.WARNING, "zstd: cannot be used on this machine: {0}", e.getMessage());
                return false;
            }
        }
    }

    @Override
    public String name() {
        return "zstd";
    }

    @Override
    public int model() {
        return 7;
    }

    @Override
    public boolean isAvailable() {
        return Library.LOADED;
    }

    /** Level 0 is the library's own choice. */
    @Override
    public int compress(byte[] in, int length, int level, byte[] out) {
        if (!isAvailable()) {
            return -1;
        }
        int allowed = Math.clamp(level, Zstd.minCompressionLevel(), Zstd.maxCompressionLevel());
        try {
            return (int) Zstd.compressByteArray(out, 0, out.length, in, 0, length, allowed);
        } catch (ZstdException _) {
            return -1;
        }
    }

    @Override
    public int decompress(byte[] in, int at, int length, byte[] out) {
        if (!isAvailable()) {
            return -1;
        }
        try {
            return (int) Zstd.decompressByteArray(out, 0, out.length, in, at, length);
        } catch (ZstdException _) {
            return -1;
        }
    }
}

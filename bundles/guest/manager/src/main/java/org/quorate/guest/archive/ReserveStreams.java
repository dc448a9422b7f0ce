package org.quorate.guest.archive;

import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.channels.ClosedByInterruptException;
import java.nio.file.Path;
import org.quorate.storage.SpaceGuard;
import org.quorate.storage.StorageException;
import org.quorate.support.SpaceReserve;

/** Streams that fail before their data uses up the {@link SpaceReserve} of a file system. */
public final class ReserveStreams {
    private ReserveStreams() {}

    /** Wraps a stream that writes to the file system of {@code target}. */
    public static OutputStream into(Path target, OutputStream stream) throws IOException {
        var reserve = SpaceReserve.of(target);
        return new FilterOutputStream(stream) {
            @Override
            public void write(byte[] data, int offset, int length) throws IOException {
                reserve.require(length);
                out.write(data, offset, length);
            }
        };
    }

    /** Wraps a stream whose data the caller writes to the file system of {@code target}. */
    static InputStream into(Path target, InputStream stream) throws IOException {
        var reserve = SpaceReserve.of(target);
        return new FilterInputStream(stream) {
            @Override
            public int read(byte[] data, int offset, int length) throws IOException {
                int count = in.read(data, offset, length);
                if (count > 0) {
                    reserve.require(count);
                }
                return count;
            }
        };
    }

    /** Returns a stream that fails once a storage has reached its reserve. This also covers a thin pool and Ceph, which have no file system here. */
    public static InputStream into(SpaceGuard space, InputStream in) {
        return new FilterInputStream(in) {
            @Override
            public int read(byte[] buffer, int offset, int length) throws IOException {
                try {
                    space.check();
                } catch (StorageException e) {
                    throw new IOException(e.getMessage(), e);
                } catch (InterruptedException _) {
                    Thread.currentThread().interrupt();
                    throw new ClosedByInterruptException();
                }
                return super.read(buffer, offset, length);
            }
        };
    }
}

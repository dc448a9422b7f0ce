package org.quorate.guest.service;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.quorate.guest.archive.ReserveStreams;
import org.quorate.threads.Supervised;

/**
 * Writes an archive on a thread of its own, because a write to a dead mount cannot be interrupted. The backup's thread can thus give up, and release
 * and restart its guest. After that, every write fails. Not thread safe.
 */
final class BackupTarget extends OutputStream {
    private static final Duration IDLE_LIMIT = Duration.ofMinutes(15);

    /** Creates the file of an archive. */
    @FunctionalInterface
    interface Opener {
        BackupTarget open(Path file) throws IOException;
    }

    private final OutputStream out;
    private final Duration idleLimit;
    private final Runnable abort;

    /** A virtual thread would block its carrier. */
    private final ExecutorService writer = Supervised.executor(
            Thread.ofPlatform().daemon().name("quorate-backup-writer").factory());

    private boolean abandoned;

    /** Takes over a stream. {@code abort} tries to end a write that has been abandoned, and must not block. */
    BackupTarget(OutputStream out, Duration idleLimit, Runnable abort) {
        this.abort = abort;
        this.out = out;
        this.idleLimit = idleLimit;
    }

    /** Creates a private file that keeps the reserve of its file system. */
    static BackupTarget create(Path file) throws IOException {
        var out = new DraftWriter(file);
        try {
            return new BackupTarget(
                    ReserveStreams.into(Objects.requireNonNull(file.getParent()), out), IDLE_LIMIT, out::kill);
        } catch (IOException e) {
            out.close();
            throw e;
        }
    }

    /** Reports that the target hangs, so that any other access to it would block too. */
    static final class StalledException extends IOException {
        private static final long serialVersionUID = 1L;

        StalledException(Duration idle) {
            super("the target has accepted nothing for " + idle.toMinutes() + " minutes; check its mount");
        }
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] data, int offset, int length) throws IOException {
        if (abandoned || writer.isShutdown()) {
            throw new IOException("the archive is closed");
        }
        await(submit(() -> out.write(data, offset, length)), idleLimit.toNanos());
    }

    /** Has no limit, because NFS now sends all cached data. Does not wait for an abandoned write. */
    @Override
    public void close() throws IOException {
        if (writer.isShutdown()) {
            return;
        }
        var closing = submit(out::close);
        writer.shutdown();
        if (!abandoned) {
            await(closing, Long.MAX_VALUE);
        }
    }

    private void abandon() {
        abandoned = true;
        abort.run();
    }

    @FunctionalInterface
    private interface Step {
        void run() throws IOException;
    }

    /** Returns an I/O error as the result, because the executor would log it as a defect, and the backup reports it. */
    private Future<Optional<IOException>> submit(Step step) {
        return writer.submit(() -> {
            try {
                step.run();
                return Optional.empty();
            } catch (IOException e) {
                return Optional.of(e);
            }
        });
    }

    private void await(Future<Optional<IOException>> step, long nanos) throws IOException {
        try {
            var failure = step.get(nanos, TimeUnit.NANOSECONDS);
            if (failure.isPresent()) {
                throw failure.get();
            }
        } catch (ExecutionException e) {
            throw new IOException(e.getCause());
        } catch (TimeoutException _) {
            abandon();
            throw new StalledException(idleLimit);
        } catch (InterruptedException _) {
            abandon();
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("interrupted");
        }
    }
}

package org.quorate.transport.session;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.function.Consumer;
import java.util.function.ToIntBiFunction;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.containment.PluginWatch;
import org.quorate.link.compress.Compression;
import org.quorate.threads.Supervised;

/**
 * Calls a plugin's compression on a thread of its own, with copies of the arrays and a deadline. Each compressed frame is decompressed
 * again before it is sent: a frame that no node can read would be retransmitted forever. After a fault in that step, frames are sent
 * uncompressed.
 */
final class PluginCompression implements Compression {
    /** The names in the order of their wire ids, which start at 1. */
    private static final List<String> NAMES = List.of("zlib", "lz4", "lz4hc", "lzo2", "lzma", "bzip2", "zstd");

    private static final Duration SETUP_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration FRAME_TIMEOUT = Duration.ofSeconds(1);

    /** Each blocked call delays the ring and can cost a thread, so the model is withdrawn after this many. */
    private static final int MAX_BLOCKED = 3;

    private static final int FAULT = Integer.MIN_VALUE;

    private final PluginOrigin origin;
    private final Compression plugin;
    private final String name;
    private final boolean available;
    private final Consumer<Compression> withdraw;
    private @Nullable Worker worker;
    private boolean sends = true;
    private boolean closed;
    private int blocked;

    private PluginCompression(
            PluginOrigin origin, Compression plugin, String name, boolean available, Consumer<Compression> withdraw) {
        this.origin = origin;
        this.plugin = plugin;
        this.name = name;
        this.available = available;
        this.withdraw = withdraw;
    }

    /**
     * Guards a plugin; empty after a fault.
     *
     * @param withdraw receives the guard when it stops calling the plugin permanently
     */
    static Optional<PluginCompression> of(PluginOrigin origin, Compression plugin, Consumer<Compression> withdraw) {
        try {
            String name = PluginCalls.call(origin, "Compression.name", SETUP_TIMEOUT, plugin::name);
            int model = PluginCalls.call(origin, "Compression.model", SETUP_TIMEOUT, plugin::model);
            if (model < 1 || NAMES.indexOf(name) + 1 != model) {
                throw PluginFaults.report(
                        origin,
                        "Compression has the name " + name + " and the id " + model + "; knet's ids 1 to "
                                + NAMES.size() + " are " + String.join(", ", NAMES),
                        null);
            }
            boolean available = PluginCalls.call(origin, "Compression.isAvailable", SETUP_TIMEOUT, plugin::isAvailable);
            return Optional.of(new PluginCompression(origin, plugin, name, available, withdraw));
        } catch (PluginFaultException _) {
            return Optional.empty();
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public int model() {
        return NAMES.indexOf(name) + 1;
    }

    @Override
    public boolean isAvailable() {
        return available;
    }

    @Override
    public synchronized int compress(byte[] in, int length, int level, byte[] out) {
        if (!sends) {
            return -1;
        }
        var frame = Arrays.copyOf(in, length);
        int written = call("Compression.compress", out, (packed, scratch) -> {
            int size = checked(plugin.compress(frame.clone(), length, level, packed), packed);
            if (size > 0 && size < length) {
                verify(frame, Arrays.copyOf(packed, size), scratch);
            }
            return size;
        });
        sends = written != FAULT;
        return Math.max(written, -1);
    }

    private void verify(byte[] frame, byte[] packed, byte[] unpacked) {
        int size = plugin.decompress(packed, 0, packed.length, unpacked);
        if (size != frame.length || !Arrays.equals(frame, 0, size, unpacked, 0, size)) {
            throw new IllegalStateException("decompress does not restore a frame of " + frame.length + " bytes");
        }
    }

    @Override
    public synchronized int decompress(byte[] in, int at, int length, byte[] out) {
        var packed = Arrays.copyOfRange(in, at, at + length);
        return Math.max(
                call(
                        "Compression.decompress",
                        out,
                        (frame, _) -> checked(plugin.decompress(packed, 0, length, frame), frame)),
                -1);
    }

    private static int checked(int written, byte[] out) {
        if (written > out.length) {
            throw new IllegalStateException("reports " + written + " bytes in an array of " + out.length);
        }
        return Math.max(written, -1);
    }

    /** Runs a call that fills the worker's array, and copies the result to {@code out}. */
    private int call(String operation, byte[] out, ToIntBiFunction<byte[], byte[]> call) {
        if (closed || !available) {
            return -1;
        }
        if (worker == null || worker.output.length != out.length) {
            stopWorker();
            worker = new Worker(origin, out.length);
        }
        var current = worker;
        int written = current.run(operation, call);
        if (written > 0) {
            System.arraycopy(current.output, 0, out, 0, written);
        } else if (current.busy) {
            stopWorker();
            if (++blocked == MAX_BLOCKED) {
                closed = true;
                withdraw.accept(this);
            }
        }
        return written;
    }

    synchronized void close() {
        closed = true;
        stopWorker();
    }

    private void stopWorker() {
        if (worker != null) {
            worker.watch.close();
            worker.executor.shutdown();
            worker = null;
        }
    }

    /** A thread and its arrays. Both are abandoned when a call blocks. */
    private static final class Worker {
        final ScheduledThreadPoolExecutor executor = Supervised.executor(
                Thread.ofPlatform().name("quorate-compression").daemon().factory());
        final PluginWatch watch;
        final byte[] output;
        final byte[] scratch;
        volatile boolean busy;
        volatile CompletableFuture<Integer> result = new CompletableFuture<>();

        Worker(PluginOrigin origin, int bytes) {
            output = new byte[bytes];
            scratch = new byte[bytes];
            watch = new PluginWatch(origin, FRAME_TIMEOUT, _ -> result.complete(FAULT));
        }

        int run(String operation, ToIntBiFunction<byte[], byte[]> call) {
            var pending = new CompletableFuture<Integer>();
            result = pending;
            busy = true;
            executor.execute(() -> watch.run(operation, () -> {
                int written;
                try {
                    written = call.applyAsInt(output, scratch);
                } finally {
                    busy = false;
                }
                pending.complete(written);
            }));
            return pending.join();
        }
    }
}

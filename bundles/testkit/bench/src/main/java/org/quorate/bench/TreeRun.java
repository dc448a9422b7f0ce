package org.quorate.bench;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;
import org.quorate.tree.ClusterTree;

/** Clients in this process that change the tree, each with one file outstanding. What they make is removed at the end. */
final class TreeRun {
    private static final String FOLDER = "bench.tmp";

    private final ClusterTree tree;
    private final byte[] content;
    private final boolean create;
    private final AtomicInteger files = new AtomicInteger();

    /**
     * A run that has not begun.
     *
     * @param create whether each file is a new one; else each client writes its own again and again
     */
    TreeRun(ClusterTree tree, int sizeBytes, boolean create) {
        this.tree = tree;
        this.content = new byte[sizeBytes];
        this.create = create;
    }

    /** Latencies of all changes in the window that follows the warm-up, in no order. */
    long[] run(int clients, Duration warm, Duration window) throws BenchException, InterruptedException {
        await(tree.mkdir(FOLDER));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var own = new ArrayList<String>();
            for (int i = 0; i < clients; i++) {
                own.add(make().join());
            }
            long beginNanos = System.nanoTime() + warm.toNanos();
            long endNanos = beginNanos + window.toNanos();
            var running = new ArrayList<Future<long[]>>();
            for (var file : own) {
                running.add(threads.submit(() -> client(file, beginNanos, endNanos)));
            }
            var nanos = new ArrayList<long[]>();
            for (var client : running) {
                nanos.add(client.get());
            }
            return nanos.stream().flatMapToLong(Arrays::stream).toArray();
        } catch (ExecutionException e) {
            throw new BenchException("a file operation failed: " + e.getCause());
        } finally {
            clear();
        }
    }

    private long[] client(String own, long beginNanos, long endNanos) throws BenchException, InterruptedException {
        long[] nanos = new long[1024];
        int count = 0;
        for (long now = System.nanoTime(); now < endNanos; ) {
            await(create ? make() : tree.write(own, 0, content));
            long after = System.nanoTime();
            if (now >= beginNanos) {
                nanos = count == nanos.length ? Arrays.copyOf(nanos, 2 * count) : nanos;
                nanos[count++] = after - now;
            }
            now = after;
        }
        return Arrays.copyOf(nanos, count);
    }

    /** A new file with content, which takes two changes that are sent together. */
    private CompletableFuture<String> make() {
        var path = FOLDER + "/" + files.incrementAndGet();
        return tree.create(path).thenCombine(tree.write(path, 0, content), (_, _) -> path);
    }

    private void clear() throws BenchException, InterruptedException {
        List<CompletableFuture<Long>> removed = new ArrayList<>();
        for (int file = 1; file <= files.get(); file++) {
            removed.add(tree.delete(FOLDER + "/" + file));
            if (removed.size() == 1000 || file == files.get()) {
                for (var one : removed) {
                    await(one);
                }
                removed.clear();
            }
        }
        await(tree.delete(FOLDER));
    }

    private static void await(CompletableFuture<?> change) throws BenchException, InterruptedException {
        try {
            change.get();
        } catch (ExecutionException e) {
            throw new BenchException("a file operation failed: " + e.getCause() + "; see tree:status");
        }
    }
}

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

/** Runs in-process clients that each have one file write outstanding. Their files are deleted afterwards. */
final class TreeRun {
    private static final String DIRECTORY = "bench.tmp";

    private final ClusterTree tree;
    private final byte[] content;
    private final boolean create;
    private final AtomicInteger files = new AtomicInteger();

    /**
     * Prepares a run.
     *
     * @param create true to create new files, false to overwrite one file per client
     */
    TreeRun(ClusterTree tree, int sizeBytes, boolean create) {
        this.tree = tree;
        this.content = new byte[sizeBytes];
        this.create = create;
    }

    /** Returns the unsorted latencies of all writes after the warm-up. */
    long[] run(int clients, Duration warm, Duration window) throws BenchException, InterruptedException {
        await(tree.mkdir(DIRECTORY));
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            var own = new ArrayList<String>();
            for (int i = 0; i < clients; i++) {
                own.add(create().join());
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
            await(create ? create() : tree.write(own, 0, content));
            long after = System.nanoTime();
            if (now >= beginNanos) {
                nanos = count == nanos.length ? Arrays.copyOf(nanos, 2 * count) : nanos;
                nanos[count++] = after - now;
            }
            now = after;
        }
        return Arrays.copyOf(nanos, count);
    }

    /** Creates and writes a file; both operations are sent together. */
    private CompletableFuture<String> create() {
        var path = DIRECTORY + "/" + files.incrementAndGet();
        return tree.create(path).thenCombine(tree.write(path, 0, content), (_, _) -> path);
    }

    private void clear() throws BenchException, InterruptedException {
        List<CompletableFuture<Long>> removed = new ArrayList<>();
        for (int file = 1; file <= files.get(); file++) {
            removed.add(tree.delete(DIRECTORY + "/" + file));
            if (removed.size() == 1000 || file == files.get()) {
                for (var one : removed) {
                    await(one);
                }
                removed.clear();
            }
        }
        await(tree.delete(DIRECTORY));
    }

    /** Waits for a change and reports its failure. */
    static void await(CompletableFuture<?> change) throws BenchException, InterruptedException {
        try {
            change.get();
        } catch (ExecutionException e) {
            throw new BenchException("a file operation failed: " + e.getCause() + "; see 'quorate file status'");
        }
    }
}

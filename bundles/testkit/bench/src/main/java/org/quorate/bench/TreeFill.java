package org.quorate.bench;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.quorate.tree.ClusterTree;

/** Fills the cluster file system with files. Their content is random, so that it cannot be compressed or shared. */
final class TreeFill {
    /** The number of files per subdirectory. */
    private static final int BATCH = 1000;

    /** Bounds the memory for outstanding writes. */
    private static final int MAX_OUTSTANDING_BYTES = 1 << 20;

    private TreeFill() {}

    /** Creates the directory, and in it {@code BATCH_NUMBER/FILE_NUMBER} for each file. Both count from 0. */
    static void run(ClusterTree tree, String directory, int files, int sizeBytes)
            throws BenchException, InterruptedException {
        var random = new SplittableRandom();
        TreeRun.await(tree.mkdir(directory));
        for (int first = 0; first < files; first += BATCH) {
            String batch = directory + "/" + first / BATCH;
            TreeRun.await(tree.mkdir(batch));
            List<CompletableFuture<Long>> writes = new ArrayList<>();
            for (int file = first; file < Math.min(files, first + BATCH); file++) {
                byte[] content = new byte[sizeBytes];
                random.nextBytes(content);
                writes.add(tree.put(batch + "/" + file, content));
                if ((long) writes.size() * sizeBytes >= MAX_OUTSTANDING_BYTES) {
                    drain(writes);
                }
            }
            drain(writes);
        }
    }

    private static void drain(List<CompletableFuture<Long>> writes) throws BenchException, InterruptedException {
        for (var write : writes) {
            TreeRun.await(write);
        }
        writes.clear();
    }
}

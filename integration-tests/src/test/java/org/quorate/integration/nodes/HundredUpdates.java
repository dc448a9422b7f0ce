package org.quorate.integration.nodes;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each subclass checks a third of the bundles, because all of them do not fit into one turn of the CI rotation. */
abstract class HundredUpdates extends LeakChecks {
    private static final int PARTS = 3;

    /** Measurements of one node differ by up to 1.6 MiB. Class loaders and threads are counted exactly. */
    private static final long HEAP_TOLERANCE_BYTES = 2 << 20;

    private final int part;

    HundredUpdates(int part) {
        this.part = part;
    }

    @Test
    void aHundredUpdatesOfEachBundleLeaveNoClassLoaderThreadOrHeap(@TempDir Path directory) throws Exception {
        startNode(directory, 10 + part);
        var bundles = swappable().stream().sorted().toList();
        for (int i = part - 1; i < bundles.size(); i += PARTS) {
            var bundle = bundles.get(i);
            var update = "leak:replace " + bundle + "; ";
            var before = measure();
            run(update + COMMANDS); // loads what the first update needs
            before = awaitReturnTo(before);
            for (int batch = 0; batch < 10; batch++) {
                run(update.repeat(10)); // A command has a time limit.
            }
            run(COMMANDS);
            var after = awaitReturnTo(before);
            System.out.printf(
                    "%s: threads %d -> %d, heap %d -> %d KiB%n",
                    bundle,
                    before.threads().size(),
                    after.threads().size(),
                    before.heapBytes() >> 10,
                    after.heapBytes() >> 10);
            long limit = before.heapBytes() + HEAP_TOLERANCE_BYTES;
            // Pending timeouts and the JDK's weak caches are released after a delay.
            Await.until(
                    "the heap is below " + limit + " bytes after " + bundle,
                    () -> measure().heapBytes() < limit);
        }
    }
}

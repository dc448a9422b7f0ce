package org.quorate.history.service;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Random;

/** How long the answers take after many changes. Arguments: a folder, how many changes, how many files. */
public final class HistoryBench {
    private static final int RUNS = 15;

    private HistoryBench() {}

    /** Something that is measured. */
    private interface Task {
        void run(int time) throws Exception;
    }

    /** Prints the median and the longest of each. */
    public static void main(String[] arguments) throws Exception {
        int changes = Integer.parseInt(arguments[1]);
        int files = Integer.parseInt(arguments[2]);
        var tree = new FakeTree();
        try (var kept = TestHistory.of(Path.of(arguments[0]), tree, 1L << 30)) {
            var random = new Random(1);
            for (int i = 0; i < 10; i++) {
                tree.mkdir("d" + i);
            }
            long begin = System.nanoTime();
            for (int i = 0; i < changes; i++) {
                int file = i < files ? i : random.nextInt(files);
                tree.put("d" + file % 10 + "/f" + file, "content " + i + "x".repeat(190));
            }
            kept.recorder.reader();
            System.out.printf("%d changes of %d files: %.1f s%n", changes, files, (System.nanoTime() - begin) / 1e9);
            var history = kept.history;
            long first = tree.version().version() - changes + files;
            time("history of a file", i -> history.changes("d1/f" + (10 * i + 1), 20));
            time("history of the tree", _ -> history.changes("", 20));
            time("history of the tree, all", _ -> history.changes("", changes));
            time("diff of a file", i -> history.diff("d1/f" + (10 * i + 1), Long.toString(first), "now"));
            time("diff of the tree from its beginning", _ -> history.diff("", "11", "now"));
            time("restore of a file", i -> history.restore("d1/f" + (10 * i + 1), Long.toString(first + i), "bench"));
            time(
                    "rollback of 100 changes",
                    i -> history.restore("", Long.toString(first + changes / 2 + i % 2 * 100), "bench"));
            time(
                    "list a directory of the past",
                    i -> kept.folders.list(kept.folders
                            .child(
                                    kept.folders
                                            .child(0, Long.toString(first + i))
                                            .orElseThrow()
                                            .inode(),
                                    "d1")
                            .orElseThrow()
                            .inode()));
        }
    }

    private static void time(String what, Task task) throws Exception {
        var millis = new ArrayList<Double>();
        for (int i = 0; i < RUNS; i++) {
            long begin = System.nanoTime();
            task.run(i);
            millis.add((System.nanoTime() - begin) / 1e6);
        }
        double first = millis.getFirst();
        Collections.sort(millis);
        System.out.printf(
                "%-36s median %6.1f ms, most %6.1f, first %6.1f%n",
                what, millis.get(RUNS / 2), millis.getLast(), first);
    }
}

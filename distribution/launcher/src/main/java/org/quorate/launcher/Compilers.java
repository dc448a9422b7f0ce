package org.quorate.launcher;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * The threads of the JVM's compilers. While a node starts they give way to it ({@code bin/quorate}), as most of what runs then runs once.
 * Afterwards they are preferred: each moment in which code of the ring waits for them is spent many times in the interpreter.
 */
final class Compilers {
    /** How the names of their threads begin. */
    static final String FIRST = "C1 Compiler";

    static final String SECOND = "C2 Compiler";

    private static final Logger LOG = Logger.getLogger(Compilers.class.getName());
    private static final Path THREADS = Path.of("/proc/self/task");

    /** Nice value, behind the ring thread (-5) and the collector (-4). With much less, who writes waits for them. */
    private static final int URGENT = -3;

    /** See setpriority(2): the one thread with that id. */
    private static final int PRIO_PROCESS = 0;

    /** So long a node takes to join its ring and to fetch the tree. The second compiler would take a third of that time, and be too late for it. */
    private static final long JOINING_SECONDS = 4;

    private Compilers() {}

    /** When all bundles are started, for those that there are. Needs root or {@code CAP_SYS_NICE}; without it all stays as it is. */
    static void hurry() {
        hurry(FIRST);
        CompletableFuture.delayedExecutor(JOINING_SECONDS, TimeUnit.SECONDS).execute(() -> hurry(SECOND));
    }

    /** The threads of one of them, from now on. */
    @SuppressWarnings("restricted")
    static void hurry(String compiler) {
        var linker = Linker.nativeLinker();
        try {
            var setPriority = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("setpriority"),
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
            for (int thread : threads(compiler)) {
                int result = (int) setPriority.invokeExact(PRIO_PROCESS, thread, URGENT);
                if (result != 0) {
                    LOG.log(
                            Level.FINE,
                            "compiler thread {0,number,#} has exited, or raising its priority is not permitted",
                            thread);
                }
            }
        } catch (Throwable e) {
            LOG.log(
                    Level.WARNING,
                    "cannot raise the priority of the JIT compilers; warm-up will take longer: {0}",
                    e.toString());
        }
    }

    /** The ids that the kernel has for those of one compiler. */
    static List<Integer> threads(String compiler) throws IOException {
        try (Stream<Path> all = Files.list(THREADS)) {
            return all.filter(thread -> isOf(compiler, thread))
                    .map(thread -> Integer.valueOf(thread.getFileName().toString()))
                    .toList();
        }
    }

    private static boolean isOf(String compiler, Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).startsWith(compiler);
        } catch (IOException e) {
            return false; // ended meanwhile
        }
    }
}

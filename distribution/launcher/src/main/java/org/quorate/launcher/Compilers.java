package org.quorate.launcher;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * The threads of the JVM's compilers. While a node starts they give way to it ({@code bin/quorate}), as most of what runs then runs once.
 * Afterwards they are preferred: each moment in which code of the ring waits for them is spent many times in the interpreter.
 */
final class Compilers {
    private static final Logger LOG = Logger.getLogger(Compilers.class.getName());
    private static final Path THREADS = Path.of("/proc/self/task");

    /** Nice value, behind the ring thread (-5) and the collector (-4). With much less, who writes waits for them. */
    private static final int URGENT = -3;

    /** See setpriority(2): the one thread with that id. */
    private static final int PRIO_PROCESS = 0;

    private Compilers() {}

    /** From now on, for those that there are. Needs root or {@code CAP_SYS_NICE}; without it all stays as it is. */
    @SuppressWarnings("restricted")
    static void hurry() {
        var linker = Linker.nativeLinker();
        try {
            var setPriority = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("setpriority"),
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
            for (int thread : threads()) {
                int result = (int) setPriority.invokeExact(PRIO_PROCESS, thread, URGENT);
                if (result != 0) {
                    LOG.log(Level.FINE, "compiler thread {0,number,#} ended, or there is no right to hurry it", thread);
                }
            }
        } catch (Throwable e) {
            LOG.log(Level.WARNING, "the compilers cannot be hurried, the node gets fast later: {0}", e.toString());
        }
    }

    /** Their ids for the kernel. */
    static List<Integer> threads() throws IOException {
        try (Stream<Path> all = Files.list(THREADS)) {
            return all.filter(Compilers::isCompiler)
                    .map(thread -> Integer.valueOf(thread.getFileName().toString()))
                    .toList();
        }
    }

    private static boolean isCompiler(Path thread) {
        try {
            var name = Files.readString(thread.resolve("comm"));
            return name.startsWith("C1 Compiler") || name.startsWith("C2 Compiler");
        } catch (IOException e) {
            return false; // ended meanwhile
        }
    }
}

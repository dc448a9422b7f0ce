package org.quorate.launcher;

import java.io.IOException;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.ValueLayout;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/**
 * Gives the C2 compiler a low priority during the start, because its code would arrive too late to help. C1 keeps its priority: without
 * it, the start runs in the interpreter and takes twice the CPU time. Thread safe.
 */
final class JitPriority {
    /** Prefix of the thread names of the optimizing compiler. */
    private static final String C2 = "C2 Compiler";

    private static final Path THREADS = Path.of("/proc/self/task");

    /** C2 takes locks that the ring thread needs. At nice 19, a busy machine suspends it for seconds while it holds one. */
    private static final int LOW_NICE = 5;

    /** Selects one thread by its ID; see setpriority(2). */
    private static final int PRIO_PROCESS = 0;

    /** Time for a node to join the ring and receive the file system. */
    private static final long JOINING_SECONDS = 4;

    /** The original nice value of each lowered thread, by thread ID. */
    private static final Map<Integer, Integer> LOWERED = new ConcurrentHashMap<>();

    private JitPriority() {}

    /** Lowers the priority of the existing C2 threads. Has no effect if the process would not be permitted to restore it. */
    static void lower() {
        try {
            for (int thread : threads()) {
                int nice = nice(thread);
                boolean mayRaise = setNice(thread, nice - 1);
                if (mayRaise && setNice(thread, LOW_NICE)) {
                    LOWERED.putIfAbsent(thread, nice);
                }
            }
        } catch (IOException _) {
            // The system has no /proc, or the thread has exited.
        }
    }

    /** Restores the priority after a delay; called once all bundles have started. */
    static void restoreAfterJoin() {
        CompletableFuture.delayedExecutor(JOINING_SECONDS, TimeUnit.SECONDS).execute(JitPriority::restore);
    }

    /** Restores the priority of the lowered threads that still exist. */
    static void restore() {
        for (int thread : LOWERED.keySet()) {
            Integer nice = LOWERED.remove(thread);
            if (nice != null && isC2(THREADS.resolve(Integer.toString(thread)))) {
                setNice(thread, nice);
            }
        }
    }

    /** Returns the kernel thread IDs of C2. */
    static List<Integer> threads() throws IOException {
        try (Stream<Path> all = Files.list(THREADS)) {
            return all.filter(JitPriority::isC2)
                    .map(thread -> Integer.valueOf(thread.getFileName().toString()))
                    .toList();
        }
    }

    /** Returns field 19 of proc_pid_stat(5). Field 2 may contain spaces, and ends with the last parenthesis. */
    static int nice(int thread) throws IOException {
        var line = Files.readString(THREADS.resolve(thread + "/stat"));
        return Integer.parseInt(line.substring(line.lastIndexOf(')') + 2).split(" ", -1)[16]);
    }

    /** Returns false if the thread has exited or the change is not permitted. */
    @SuppressWarnings("restricted")
    private static boolean setNice(int thread, int nice) {
        try {
            var linker = Linker.nativeLinker();
            var setPriority = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("setpriority"),
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
            return (int) setPriority.invokeExact(PRIO_PROCESS, thread, nice) == 0;
        } catch (Throwable e) {
            Logger.getLogger(JitPriority.class.getName())
                    .log(Level.WARNING, "cannot change the priority of the JIT compiler: {0}", e.toString());
            return false;
        }
    }

    private static boolean isC2(Path thread) {
        try {
            return Files.readString(thread.resolve("comm")).startsWith(C2);
        } catch (IOException _) {
            return false; // the thread has exited
        }
    }
}

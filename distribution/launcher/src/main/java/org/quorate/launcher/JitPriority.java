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
 * Raises the priority of the JIT compiler threads after the start. {@code bin/quorate} starts them with a low priority, because most startup
 * code runs only once. Afterwards, any delay in compilation keeps the ring code in the interpreter.
 */
final class JitPriority {
    /** Prefix of the thread names of the first-tier compiler. */
    static final String C1 = "C1 Compiler";

    static final String C2 = "C2 Compiler";

    private static final Logger LOG = Logger.getLogger(JitPriority.class.getName());
    private static final Path THREADS = Path.of("/proc/self/task");

    /** Nice value, after the ring thread (-5) and the garbage collector (-4). A much higher priority delays writers. */
    private static final int NICE = -3;

    /** Selects one thread by its ID; see setpriority(2). */
    private static final int PRIO_PROCESS = 0;

    /** Time for a node to join the ring and receive the file system. C2 would use a third of that time and finish too late to help. */
    private static final long JOINING_SECONDS = 4;

    private JitPriority() {}

    /** Raises C1 now and C2 after a delay; called once all bundles have started. Has no effect without root or {@code CAP_SYS_NICE}. */
    static void raise() {
        raise(C1);
        CompletableFuture.delayedExecutor(JOINING_SECONDS, TimeUnit.SECONDS).execute(() -> raise(C2));
    }

    /** Raises the priority of the existing threads of one compiler. */
    @SuppressWarnings("restricted")
    static void raise(String compiler) {
        var linker = Linker.nativeLinker();
        try {
            var setPriority = linker.downcallHandle(
                    linker.defaultLookup().findOrThrow("setpriority"),
                    FunctionDescriptor.of(
                            ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT, ValueLayout.JAVA_INT));
            for (int thread : threads(compiler)) {
                int result = (int) setPriority.invokeExact(PRIO_PROCESS, thread, NICE);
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

    /** Returns the kernel thread IDs of one compiler. */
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
            return false; // the thread has exited
        }
    }
}

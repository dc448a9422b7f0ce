package org.quorate.quorum.heuristics;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.stream.Stream;

/** Starts a program in a process group of its own, so that it can be killed together with orphaned children. */
final class ProcessGroups {
    private static final String SETSID = "/usr/bin/setsid";
    private static final String PATH = "/usr/sbin:/usr/bin:/sbin:/bin";
    private static final int SIGKILL = 9;

    @SuppressWarnings("restricted")
    private static final MethodHandle KILL = Linker.nativeLinker()
            .downcallHandle(
                    Linker.nativeLinker().defaultLookup().findOrThrow("kill"),
                    FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));

    private ProcessGroups() {}

    /** Starts the program without a shell, without input or output, and with only PATH in its environment. */
    static Process start(List<String> arguments) throws IOException {
        var builder = new ProcessBuilder(Stream.concat(Stream.of(SETSID, "--"), arguments.stream())
                        .toList())
                .directory(new File("/"))
                .redirectInput(new File("/dev/null"))
                .redirectOutput(Redirect.DISCARD)
                .redirectError(Redirect.DISCARD);
        builder.environment().clear();
        builder.environment().put("PATH", PATH);
        return builder.start();
    }

    /** Kills the process, its group, and descendants that have left the group. Does not wait. */
    static void kill(Process leader) {
        var descendants = leader.isAlive() ? leader.descendants().toList() : List.<ProcessHandle>of();
        leader.destroyForcibly(); // first, because it may not have created its group yet
        // The kernel reuses the id only after the group has become empty.
        if (ProcessHandle.of(leader.pid())
                .filter(other -> !other.equals(leader.toHandle()))
                .isEmpty()) {
            killGroup((int) leader.pid());
        }
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    private static void killGroup(int id) {
        try {
            int _ = (int) KILL.invokeExact(-id, SIGKILL); // fails if the group is empty
        } catch (RuntimeException | Error e) {
            throw e;
        } catch (Throwable e) {
            throw new AssertionError("a native call throws no checked exception", e);
        }
    }
}

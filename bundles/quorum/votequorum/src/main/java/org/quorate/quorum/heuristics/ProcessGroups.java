package org.quorate.quorum.heuristics;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.lang.foreign.FunctionDescriptor;
import java.lang.invoke.MethodHandle;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.quorate.support.Native;
import org.quorate.support.Programs;

/** Starts a program in a process group of its own, so that it can be killed together with orphaned children. */
final class ProcessGroups {
    private static final String SETSID = "/usr/bin/setsid";
    private static final int SIGKILL = 9;

    private static final MethodHandle KILL = Native.link("kill", FunctionDescriptor.of(JAVA_INT, JAVA_INT, JAVA_INT));

    private ProcessGroups() {}

    /** Starts the program without a shell, without input or output, and with only PATH in its environment. */
    static Process start(List<String> arguments) throws IOException {
        return Programs.command(Stream.concat(Stream.of(SETSID, "--"), arguments.stream())
                        .toList())
                .inRootDirectory()
                .environment(Map.of("PATH", Programs.PACKAGED_PATH))
                .output(Redirect.DISCARD)
                .errors(Redirect.DISCARD)
                .start();
    }

    /** Kills the process, its group, and descendants that have left the group. Does not wait. */
    static void kill(Process leader) {
        Programs.kill(leader); // first, because it may not have created its group yet
        // The kernel reuses the id only after the group has become empty.
        if (ProcessHandle.of(leader.pid())
                .filter(other -> !other.equals(leader.toHandle()))
                .isEmpty()) {
            killGroup((int) leader.pid());
        }
    }

    private static void killGroup(int id) {
        try {
            int _ = (int) KILL.invokeExact(-id, SIGKILL); // fails if the group is empty
        } catch (Throwable thrown) {
            throw Native.unchecked(thrown);
        }
    }
}

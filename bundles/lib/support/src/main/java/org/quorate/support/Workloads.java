package org.quorate.support;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Stream;

/**
 * Starts guests, services and copy programs without the node's protection: its CPU and I/O priority, its OOM score and its control
 * group. Each setting is changed by a program that then executes the next one. The workload thus keeps its process ID and environment,
 * and cannot fork before the change. Thread safe.
 */
public final class Workloads {
    private static final System.Logger LOG = System.getLogger(Workloads.class.getName());

    /** The position of the nice value in {@code stat}, counted from the field after the name; see proc_pid_stat(5). */
    private static final int NICE_FIELD = 16;

    /** The options of {@code systemd-run} for systemd 254 and later, and for earlier versions, which behave like that without them. */
    private static final List<List<String>> VERSION_OPTIONS =
            List.of(List.of("--expand-environment=no", "--property=OOMPolicy=continue"), List.of());

    private Workloads() {}

    /** Starts a program with ordinary priorities, in the node's control group. A node with lower priorities passes those on. */
    static Process start(ProcessBuilder builder) throws IOException {
        return start(builder, List.of());
    }

    /**
     * Starts a long-running program with ordinary priorities. If the node is a system service, the program gets the unit
     * {@code quorate-NAME-RANDOM.scope}. If systemd refuses that, as it does during a shutdown, the program stays in the node's unit.
     *
     * @param slice the parent of the scope, such as {@code machine.slice}
     */
    static Process startInScope(ProcessBuilder builder, String name, String slice) throws IOException {
        var service = Systemd.service();
        try {
            return start(builder, service.isEmpty() ? List.of() : workingScope(name, slice, service.get()));
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the start of " + name + " was interrupted");
        }
    }

    /** Returns whether an exit status and the last line of output mean that the program never ran, as without its interpreter. */
    public static boolean failedToExecute(int status, String lastLine) {
        return (status == 126 || status == 127) && lastLine.startsWith("ionice: ");
    }

    private static Process start(ProcessBuilder builder, List<String> scope) throws IOException {
        var original = builder.command();
        var program = Path.of(original.getFirst());
        if (program.isAbsolute() && !Files.isExecutable(program)) {
            return builder.start(); // throws, whereas a wrapper would only exit
        }
        var command = new ArrayList<>(scope);
        command.addAll(priorities(threadNice(), Integer.parseInt(read("/proc/self/oom_score_adj"))));
        command.addAll(original);
        try {
            return builder.command(command).start();
        } finally {
            builder.command(original);
        }
    }

    /** Returns the wrappers for the child of a thread with these values. Giving up protection needs no privilege. */
    static List<String> priorities(int nice, int oomScore) {
        var command = new ArrayList<String>();
        if (oomScore < 0) {
            command.addAll(wrapper("choom", "-n", "0"));
        }
        if (nice < 0) {
            command.addAll(wrapper("nice", "-n", Integer.toString(-nice)));
        }
        command.addAll(wrapper("ionice", "-t", "-c", "0"));
        return command;
    }

    /** Tries the scope with an empty program first, because a failure of {@code systemd-run} looks like one of the workload. */
    private static List<String> workingScope(String name, String slice, String service) throws InterruptedException {
        var problem = "";
        for (var options : VERSION_OPTIONS) {
            try {
                var trial = scope("trial", slice, service, options);
                trial.add("true");
                Systemd.run(trial);
                return scope(name, slice, service, options);
            } catch (IOException e) {
                problem = String.valueOf(e.getMessage());
            }
        }
        LOG.log(Level.WARNING, "{0} stays in the control group of {1}: {2}", name, service, problem);
        return List.of();
    }

    private static List<String> scope(String name, String slice, String service, List<String> options) {
        var unit = "quorate-" + name.replaceAll("[^A-Za-z0-9_.-]", "_").substring(0, Math.min(name.length(), 200)) + "-"
                + UUID.randomUUID().toString().substring(0, 8);
        var command = new ArrayList<>(List.of(locate("systemd-run").orElse("systemd-run"), "--scope", "--quiet"));
        command.addAll(List.of("--collect", "--unit=" + unit + ".scope", "--description=Quorate " + name));
        command.addAll(List.of("--slice=" + slice, "--property=TasksMax=infinity", "--no-ask-password"));
        // When the machine shuts down, the node must be able to stop or migrate the workload before systemd ends it.
        command.add("--property=Before=" + service);
        // A node that was already stopped holds nothing back, and the package's units then shut the guests down.
        command.add("--property=Before=quorate-guests-early.service");
        command.addAll(options);
        command.add("--");
        return command;
    }

    private static List<String> wrapper(String name, String... options) {
        var program = locate(name);
        if (program.isEmpty()) {
            LOG.log(Level.WARNING, "a workload inherits a priority of the node, because {0} is not installed", name);
            return List.of();
        }
        return Stream.of(List.of(program.get()), List.of(options), List.of("--"))
                .flatMap(List::stream)
                .toList();
    }

    private static Optional<String> locate(String name) {
        return Programs.find(name, Programs.directories("/usr/bin:/bin")).map(Path::toString);
    }

    /** A child inherits the nice value of the thread that starts it. */
    private static int threadNice() throws IOException {
        var stat = read("/proc/thread-self/stat");
        return Integer.parseInt(stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1)[NICE_FIELD]);
    }

    private static String read(String file) throws IOException {
        return Files.readString(Path.of(file), ISO_8859_1).strip();
    }
}

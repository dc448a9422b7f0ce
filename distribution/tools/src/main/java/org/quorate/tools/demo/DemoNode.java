package org.quorate.tools.demo;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/**
 * The directories and the process of one demo node.
 *
 * @param directory the demo directory, which contains the home directory
 * @param number the node number, starting at 1
 */
public record DemoNode(Path directory, int number) {
    private static final Path SETSID = Path.of("/usr/bin/setsid");

    /** Returns the name in the nodelist. */
    public String name() {
        return "n" + number;
    }

    /** Returns the home directory. */
    public Path home() {
        return directory.resolve(name());
    }

    /** Returns the mount point of the cluster file system. */
    public Path mount() {
        return home().resolve("pve");
    }

    /** Returns the path of {@code corosync.conf}. */
    public Path config() {
        return home().resolve("etc/corosync.conf");
    }

    Path console() {
        return home().resolve("log/console.log");
    }

    /** Returns the command that starts the node. */
    List<String> command(String program, boolean mounts, boolean rest) {
        var argv = new ArrayList<>(List.of(program, "node", "--home", home().toString(), "--name", name()));
        if (mounts) {
            argv.addAll(List.of("--mount", mount().toString()));
        }
        if (rest) {
            argv.addAll(List.of("--rest", "127.0.0.1:0"));
        }
        return argv;
    }

    Process start(Path program, boolean mounts, boolean rest, List<String> arguments) throws StartException {
        try {
            var builder = builder(List.of(), program, mounts, rest);
            builder.command().addAll(arguments);
            return builder.start();
        } catch (IOException e) {
            throw notStarted(program, e);
        }
    }

    /**
     * Prepares the process in its own session, so that neither Ctrl-C nor a terminal hangup reaches it. Its output
     * goes to a file.
     *
     * @param before a command prefix, which must {@code exec} the node
     * @param program the path of {@code bin/quorate}
     * @throws StartException if the directories cannot be created
     */
    public ProcessBuilder builder(List<String> before, Path program, boolean mounts, boolean rest)
            throws StartException {
        var argv = new ArrayList<String>();
        if (Files.isExecutable(SETSID)) {
            argv.add(SETSID.toString());
        }
        argv.addAll(before);
        argv.addAll(command(program.toString(), mounts, rest));
        try {
            Files.createDirectories(mount());
            Files.createDirectories(console().getParent());
        } catch (IOException e) {
            throw notStarted(program, e);
        }
        return new ProcessBuilder(argv)
                .redirectInput(ProcessBuilder.Redirect.from(new File("/dev/null")))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.to(console().toFile()));
    }

    private StartException notStarted(Path program, IOException e) {
        return StartException.environment(
                name() + " cannot be started: " + IoErrors.describe(e) + "; check that " + program + " exists");
    }

    /** Returns the running process, even if it was started manually. A reused process ID is ignored. */
    Optional<ProcessHandle> process() {
        try {
            long pid = Long.parseLong(
                    Files.readString(home().resolve("run/quorate.pid")).strip());
            return ProcessHandle.of(pid).filter(ProcessHandle::isAlive).filter(process -> isOurs(pid));
        } catch (IOException | NumberFormatException _) {
            return Optional.empty();
        }
    }

    /** Checks whether the process runs a node in this home. Its arguments may be relative to its working directory. */
    private boolean isOurs(long pid) {
        Path process = Path.of("/proc", Long.toString(pid));
        try {
            List<String> argv =
                    Arrays.asList(Files.readString(process.resolve("cmdline")).split("\0"));
            Path started = Files.readSymbolicLink(process.resolve("cwd"));
            int option = argv.indexOf("--home");
            // Nodes started by 0.1.0 run from the launcher jar.
            return argv.stream()
                            .anyMatch(word ->
                                    word.endsWith("/org.quorate.cli.jar") || word.endsWith("/org.quorate.launcher.jar"))
                    && option > 0
                    && option + 1 < argv.size()
                    && started.resolve(argv.get(option + 1)).normalize().equals(home());
        } catch (IOException _) {
            return false; // The process has exited or belongs to another user.
        }
    }

    /** Returns the last lines of the process output, without the program name that the caller adds again. */
    public List<String> lastOutput() {
        try {
            List<String> lines = Files.readAllLines(console());
            return lines.subList(Math.max(0, lines.size() - 5), lines.size()).stream()
                    .map(line -> line.replaceFirst("^quorate: ", ""))
                    .toList();
        } catch (IOException _) {
            return List.of();
        }
    }
}

package org.quorate.support;

import java.io.File;
import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The settings for one call of a program. By default, the program has no input, only {@link Programs#PATH} in its environment, and
 * the working directory and priorities of the caller. Not thread safe.
 */
public final class ProgramCall {
    private static final int MAX_OUTPUT_BYTES = 16 << 20;
    private static final int MAX_ERROR_BYTES = 1 << 20;

    private interface Starter {
        Process start(ProcessBuilder builder) throws IOException;
    }

    private final ProcessBuilder builder;
    private Starter starter = ProcessBuilder::start;
    private String name;
    private byte[] input = {};
    private int outputBytes = MAX_OUTPUT_BYTES;
    private boolean truncates;
    private Duration grace = Duration.ZERO;
    private Duration killTimeout = Duration.ZERO;

    ProgramCall(List<String> command) {
        name = command.getFirst();
        builder = new ProcessBuilder(List.copyOf(command)).redirectInput(new File("/dev/null"));
        builder.environment().clear();
        builder.environment().put("PATH", Programs.PATH);
    }

    /** Sets the program's name in error messages. These never contain its arguments or input. */
    public ProgramCall named(String name) {
        this.name = name;
        return this;
    }

    /** Adds or replaces environment variables. */
    public ProgramCall environment(Map<String, String> variables) {
        builder.environment().putAll(variables);
        return this;
    }

    /** Adds the environment of this process, for a program that the operator may configure through it. */
    public ProgramCall inheritEnvironment() {
        builder.environment().putAll(System.getenv());
        builder.environment().remove("NOTIFY_SOCKET"); // systemd's programs would report their exit in the node's name
        return this;
    }

    /** Sets the working directory. */
    public ProgramCall directory(Path directory) {
        builder.directory(directory.toFile());
        return this;
    }

    /** Runs the program in {@code /}, so that its daemons keep no other file system busy. */
    public ProgramCall inRootDirectory() {
        return directory(Path.of("/"));
    }

    /** Sets the bytes that {@link #run} sends to standard input. They pass through a pipe, so they may be secret. */
    public ProgramCall input(byte[] bytes) {
        input = bytes.clone();
        return input(Redirect.PIPE);
    }

    /** Redirects standard input. */
    public ProgramCall input(Redirect source) {
        builder.redirectInput(source);
        return this;
    }

    /** Redirects standard output. A daemon that keeps writing needs a file, because the pipes close when the program exits. */
    public ProgramCall output(Redirect target) {
        builder.redirectOutput(target);
        return this;
    }

    /** Redirects standard error, of which {@link #run} otherwise keeps the first MiB. */
    public ProgramCall errors(Redirect target) {
        builder.redirectError(target);
        return this;
    }

    /** Sends standard error to standard output. */
    public ProgramCall mergeErrors() {
        builder.redirectErrorStream(true);
        return this;
    }

    /** Keeps only the beginning of the output. Otherwise, more than 16 MiB are an error, so that no caller parses a part. */
    public ProgramCall truncateOutput(int bytes) {
        outputBytes = bytes;
        truncates = true;
        return this;
    }

    /** Gives the program ordinary priorities; see {@link Workloads#start}. */
    public ProgramCall asWorkload() {
        starter = Workloads::start;
        return this;
    }

    /** Gives the program ordinary priorities and a systemd scope in a slice; see {@link Workloads#startInScope}. */
    public ProgramCall inScope(String scope, String slice) {
        starter = prepared -> Workloads.startInScope(prepared, scope, slice);
        return this;
    }

    /** Sends SIGTERM after a timeout, and gives the program this time before SIGKILL. */
    public ProgramCall terminationGrace(Duration grace) {
        this.grace = grace;
        return this;
    }

    /** Waits up to this time, despite interrupts, for a killed program to exit. One that is blocked in the kernel may never do so. */
    public ProgramCall awaitKill(Duration timeout) {
        killTimeout = timeout;
        return this;
    }

    /** Starts a program whose streams and lifetime the caller manages. */
    public Process start() throws IOException {
        return starter.start(builder);
    }

    /** Starts a program without input that is killed when this process ends, or when the caller closes its standard input. */
    public Process startDependent() throws IOException {
        // The kernel's parent-death signal would follow the thread, and the carrier of a virtual thread can exit at any
        // time.
        var command = new ArrayList<>(List.of("/bin/sh", "-c", """
                exec 3<&0
                (read -r _ <&3; read -r _ _ _ parent _ </proc/self/stat; [ "$parent" != $$ ] || kill -KILL $$) >/dev/null 2>&1 &
                exec "$@" </dev/null 3<&-""", "sh"));
        command.addAll(builder.command());
        return starter.start(builder.command(command).redirectInput(Redirect.PIPE));
    }

    /**
     * Runs the program until it exits, with any status. Its daemons survive, and do not delay the call by holding its pipes.
     * A timeout or an interrupt kills the program and its descendants.
     *
     * @throws ProgramTimeoutException if the program still runs after the timeout
     * @throws IOException if the program cannot be started, or prints too much
     */
    public ProgramExit run(Duration timeout) throws IOException, InterruptedException {
        try (var program = new RunningProgram(start(), outputBytes, MAX_ERROR_BYTES, killTimeout)) {
            program.send(input);
            if (!program.await(timeout)) {
                program.terminate(grace);
                throw new ProgramTimeoutException(name, timeout);
            }
            if (program.isTruncated() && !truncates) {
                throw new IOException(name + " printed more than " + (outputBytes >> 20) + " MiB");
            }
            return program.result();
        }
    }
}

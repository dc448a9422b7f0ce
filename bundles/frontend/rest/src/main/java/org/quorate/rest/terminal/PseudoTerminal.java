package org.quorate.rest.terminal;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.locks.ReadWriteLock;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.IntSupplier;
import org.quorate.support.Programs;
import org.quorate.terminal.TerminalChannel;

/** A program in a session of its own, with a pseudoterminal as its controlling terminal. */
final class PseudoTerminal implements TerminalChannel {
    /** Runs the login shell of the node's user in its home directory. */
    static final List<String> LOGIN_SHELL = List.of("/bin/sh", "-c", """
            SHELL=$(getent passwd "$(id -u)" | cut -d: -f7)
            export SHELL="${SHELL:-/bin/sh}"
            cd 2>/dev/null
            exec "$SHELL" -l""");

    /**
     * Takes the slave and the command as arguments. The child opens the slave: if the node did, as a session leader, the terminal would
     * become its own, and the hangup would stop it. Signals that the node ignores are reset, or Ctrl-C would have no effect.
     */
    private static final List<String> LAUNCHER =
            List.of("/usr/bin/setsid", "/usr/bin/env", "--default-signal", "/bin/sh", "-c", """
                    exec <>"$1" >&0 2>&0
                    shift
                    stty iutf8
                    exec "$@"
                    """, "sh");

    private static final int READ_BYTES = 8192;

    /** The longest time until a blocked thread notices that the channel is closed or the program has exited. */
    private static final int POLL_MILLIS = 200;

    /** The time that the program has to exit after the hangup. */
    private static final Duration GRACE = Duration.ofSeconds(2);

    private final int master;
    private final Process process;

    /** Keeps the descriptor from being closed, and its number reused, during a call. */
    private final ReadWriteLock descriptor = new ReentrantReadWriteLock(true);

    private boolean closed;

    private PseudoTerminal(int master, Process process) {
        this.master = master;
        this.process = process;
    }

    /** Starts a command. Of the node's environment, it receives only {@code LANG}. */
    static PseudoTerminal start(List<String> command, int columns, int rows) throws IOException {
        int master = check(TerminalCalls.openMaster(), "open /dev/ptmx");
        try {
            check(TerminalCalls.resize(master, columns, rows), "resize the pseudoterminal");
            var line = new ArrayList<>(LAUNCHER);
            line.add("/dev/pts/" + check(TerminalCalls.unlockSlave(master), "unlock the pseudoterminal"));
            line.addAll(command);
            return new PseudoTerminal(master, launch(line));
        } catch (IOException | RuntimeException e) {
            TerminalCalls.close(master);
            throw e;
        }
    }

    private static Process launch(List<String> line) throws IOException {
        return Programs.command(line)
                .inRootDirectory()
                .output(Redirect.DISCARD)
                .errors(Redirect.INHERIT) // only until the launcher has opened the slave
                .environment(Map.of(
                        "TERM", TERM,
                        "LANG", Objects.requireNonNullElse(System.getenv("LANG"), "C.UTF-8"),
                        "HOME", System.getProperty("user.home"),
                        "USER", System.getProperty("user.name"),
                        "LOGNAME", System.getProperty("user.name")))
                .asWorkload()
                .start();
    }

    @Override
    public byte[] read() throws IOException {
        byte[] buffer = new byte[READ_BYTES];
        while (true) {
            boolean exited = !process.isAlive(); // a background job may keep the slave open
            int count = whenReady(TerminalCalls.POLLIN, () -> TerminalCalls.read(master, buffer));
            if (count != -TerminalCalls.EAGAIN || exited) {
                return Arrays.copyOf(buffer, Math.max(0, count)); // EIO: the last process has closed the slave
            }
        }
    }

    @Override
    public void write(byte[] input) throws IOException {
        for (int written = 0; written < input.length; ) {
            int offset = written;
            int count = whenReady(TerminalCalls.POLLOUT, () -> TerminalCalls.write(master, input, offset));
            if (count == -TerminalCalls.EAGAIN && process.isAlive()) {
                continue;
            }
            written += check(count, "write to the pseudoterminal");
        }
    }

    @Override
    public void resize(int columns, int rows) throws IOException {
        check(whileOpen(() -> TerminalCalls.resize(master, columns, rows)), "resize the pseudoterminal");
    }

    /** Hangs up, which detached jobs survive. If the program itself does not exit, kills it and its descendants. */
    @Override
    public void close() {
        descriptor.writeLock().lock();
        try {
            if (!closed) {
                closed = true;
                TerminalCalls.close(master);
            }
        } finally {
            descriptor.writeLock().unlock();
        }
        try {
            if (!process.waitFor(GRACE)) {
                kill();
                var _ = process.waitFor(GRACE);
            }
        } catch (InterruptedException _) {
            kill();
            Thread.currentThread().interrupt();
        }
    }

    private void kill() {
        var descendants = process.descendants().toList();
        process.destroyForcibly();
        descendants.forEach(ProcessHandle::destroyForcibly);
    }

    private int whenReady(short event, IntSupplier call) throws IOException {
        return whileOpen(() -> {
            TerminalCalls.poll(master, event, POLL_MILLIS);
            return call.getAsInt();
        });
    }

    private int whileOpen(IntSupplier call) throws IOException {
        descriptor.readLock().lock();
        try {
            if (closed) {
                throw new IOException("the pseudoterminal is closed");
            }
            return call.getAsInt();
        } finally {
            descriptor.readLock().unlock();
        }
    }

    private static int check(int result, String action) throws IOException {
        if (result < 0) {
            throw new IOException("cannot " + action + " (errno " + -result + ")");
        }
        return result;
    }
}

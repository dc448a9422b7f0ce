package org.quorate.shell.server;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.quorate.node.NodeHome;
import org.quorate.node.demand.NodeStart;
import org.quorate.shell.wire.ClientTrait;
import org.quorate.shell.wire.Frame;
import org.quorate.shell.wire.FrameChannel;
import org.quorate.shell.wire.FrameType;
import org.quorate.shell.wire.Hello;
import org.quorate.shell.wire.InputMode;
import org.quorate.shell.wire.MalformedFrameException;
import org.quorate.threads.Supervised;

/** One client, from its hello to its exit code. */
final class Conversation {
    private static final Logger LOG = System.getLogger(Conversation.class.getName());

    /** What Gogo calls the threads of a session: at rest, in a command, and waiting for commands. */
    private static final List<String> OF_GOGO = List.of("session-", "pipe-", "job controller ");

    /** How long an interrupted command is awaited before it is abandoned. */
    private static final Duration ABANDON = Duration.ofSeconds(10);

    /** After this time, an operator gets a session to examine a start that hangs. */
    private static final Duration START_TIMEOUT = Duration.ofSeconds(60);

    private final FrameChannel channel;
    private final NodeSession.Factory sessions;
    private final String node;
    private final NodeHome home;
    private final ThreadGroup threads = new ThreadGroup("shell");
    private final CountDownLatch over = new CountDownLatch(1);
    private volatile boolean connected = true;

    Conversation(FrameChannel channel, NodeSession.Factory sessions, NodeHome home, String node) {
        this.channel = channel;
        this.sessions = sessions;
        this.node = node;
        this.home = home;
    }

    /** Serves the client on a thread of its own, and says when all is over. */
    void start(Runnable whenOver) {
        Thread.ofPlatform().group(threads).daemon().name("shell").start(Supervised.logged(() -> {
            try {
                run();
                connected = false;
                awaitCommands();
            } finally {
                over.countDown();
                whenOver.run();
            }
        }));
    }

    private void run() {
        try (channel) {
            var first = channel.read();
            if (first.isEmpty()) {
                return;
            }
            Hello hello = Hello.of(first.get());
            awaitServices();
            var traits = ClientTrait.of(first.get());
            int code = hello.interactive()
                    ? new PromptSession(channel, sessions, home, node).run(hello, traits)
                    : new CommandRun(channel, sessions).run(hello, traits, InputMode.of(first.get()));
            Thread.interrupted(); // a pending interrupt would close the socket
            channel.write(Frame.exit(code));
        } catch (MalformedFrameException e) {
            LOG.log(Level.WARNING, "shell: rejected a client: {0}", e.getMessage());
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "shell: a client disconnected: {0}", e.getMessage());
        }
    }

    /** A command must not take a service that has yet to start for a missing one. */
    private void awaitServices() throws IOException {
        try {
            if (!NodeStart.await(START_TIMEOUT)) {
                var warning =
                        "warning: the node is still starting, so some commands are missing; see 'quorate bundle list'\n";
                channel.write(new Frame(FrameType.STDERR, warning.getBytes(StandardCharsets.UTF_8)));
            }
        } catch (InterruptedException _) {
            throw new InterruptedIOException();
        }
    }

    /**
     * Gogo waits no longer for a command that is interrupted, though its thread may still run, and needs Gogo's streams
     * at its end. Threads that a command has started are in the group, too; those are not waited for.
     */
    private void awaitCommands() {
        var running = new Thread[threads.activeCount() + OF_GOGO.size()];
        int count = threads.enumerate(running);
        for (Thread thread : Arrays.copyOf(running, count)) {
            if (OF_GOGO.stream().anyMatch(thread.getName()::startsWith)) {
                awaitEnd(thread);
            }
        }
    }

    private static void awaitEnd(Thread thread) {
        try {
            thread.join(ABANDON);
        } catch (InterruptedException _) {
            awaitEnd(thread); // an interrupt of the terminal that came late
        }
    }

    /** Returns whether the client is still served; a blocked command can outlive it. */
    boolean isConnected() {
        return connected;
    }

    /** Ends it from outside; the thread ends soon after. */
    void end() {
        try {
            channel.close();
        } catch (IOException e) {
            LOG.log(Level.DEBUG, "shell: {0}", e.getMessage());
        }
    }

    /** Whether it was over, with all of its commands, within that time. */
    boolean awaitEnd(Duration patience) throws InterruptedException {
        return over.await(patience.toNanos(), TimeUnit.NANOSECONDS);
    }
}

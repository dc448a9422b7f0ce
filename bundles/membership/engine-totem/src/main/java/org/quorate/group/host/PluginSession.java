package org.quorate.group.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.time.Duration;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginWatch;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.SharedSockets;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;
import org.quorate.threads.Supervised;
import org.quorate.totem.frame.FrameCodec;

/**
 * Runs the session of a plugin on an I/O thread of its own. A second thread calls {@code wakeup}, which is plugin code too. The ring
 * thread exchanges frames with the session through bounded queues, and waits only to open, reconfigure or close it. The first fault ends
 * the session.
 */
final class PluginSession extends GuardedSession {
    /** Frames beyond this are dropped, as by a full socket buffer. */
    private static final int MAX_QUEUED_BYTES = 8 << 20;

    private static final int OVERHEAD_BYTES = 100;

    /** How long a failed session gets to release its sockets before the next one is opened. */
    private static final Duration GRACE = Duration.ofMillis(200);

    private record Command(String method, Consumer<TransportSession> call) {}

    private final Runnable onFault;
    private final PluginWatch ioWatch;
    private final PluginWatch wakeupWatch;
    private final Thread io;
    private final Thread waker;
    private final Queue<Command> commands = new ConcurrentLinkedQueue<>();
    private final AtomicInteger queuedBytes = new AtomicInteger();
    private final Semaphore wakeups = new Semaphore(0);
    private final AtomicBoolean receiving = new AtomicBoolean();
    private final ByteBuffer outgoing =
            ByteBuffer.allocateDirect(FrameCodec.MAX_BYTES).order(ByteOrder.LITTLE_ENDIAN);

    /** The plugin's session, until a thread takes it in order to close it. */
    private final AtomicReference<@Nullable TransportSession> session = new AtomicReference<>();

    /** Completes with the reason if the plugin has declined to open. */
    private final CompletableFuture<Optional<String>> opened = new CompletableFuture<>();

    private final CompletableFuture<Boolean> closed = new CompletableFuture<>();
    private volatile boolean ending;
    private volatile boolean sharesSockets;
    private boolean unflushed;

    /**
     * Creates a session that is not open yet.
     *
     * @param timeout the limit for each call
     * @param onFault runs once, on any thread
     */
    PluginSession(
            Transport transport,
            TransportSettings settings,
            FrameReceiver receiver,
            Duration timeout,
            Runnable onFault) {
        super(transport, receiver, timeout);
        this.onFault = onFault;
        this.ioWatch = new PluginWatch(origin, timeout, this::fail);
        this.wakeupWatch = new PluginWatch(origin, timeout, this::fail);
        var threads = Thread.ofPlatform().daemon();
        this.io = threads.name("quorate-transport-io").unstarted(Supervised.logged(() -> runIo(transport, settings)));
        this.waker = threads.name("quorate-transport-wakeup").unstarted(Supervised.logged(this::runWaker));
    }

    // ---- on the ring thread

    @Override
    void open() throws IOException {
        io.start();
        waker.start();
        var declined = await("Transport.open", opened).orElseGet(() -> Optional.of(fault.join()));
        if (declined.isPresent()) {
            close();
            throw new IOException(declined.get());
        }
    }

    /** Returns whether {@link #open} has failed because the plugin needs a {@link RingThreadSession}. */
    boolean needsRingThread() {
        return sharesSockets && !hasFailed();
    }

    @Override
    boolean isAlive() {
        return io.isAlive() || waker.isAlive();
    }

    @Override
    public void receive(long timeoutNanos) {
        inbox.deliver(timeoutNanos);
    }

    @Override
    public void wakeup() {
        inbox.wakeup();
    }

    @Override
    public void send(int nodeId, ByteBuffer frame) {
        queue(frame, "send", plugin -> plugin.send(nodeId, outgoing));
    }

    @Override
    public void broadcast(ByteBuffer frame) {
        queue(frame, "broadcast", plugin -> plugin.broadcast(outgoing));
    }

    private void queue(ByteBuffer frame, String method, Consumer<TransportSession> call) {
        if (ending || queuedBytes.get() > MAX_QUEUED_BYTES) {
            return;
        }
        var bytes = new byte[frame.remaining()];
        frame.get(bytes);
        queuedBytes.addAndGet(bytes.length + OVERHEAD_BYTES);
        unflushed = true;
        commands.add(new Command(method, plugin -> {
            queuedBytes.addAndGet(-bytes.length - OVERHEAD_BYTES);
            outgoing.clear().put(bytes).flip();
            call.accept(plugin);
        }));
    }

    @Override
    public void flush() {
        if (unflushed) {
            unflushed = false;
            submit(new Command("flush", TransportSession::flush));
        }
    }

    private void submit(Command command) {
        commands.add(command);
        if (receiving.getAndSet(false)) {
            wakeups.release();
        }
    }

    @Override
    void refreshLinks() {
        var _ = ask("links", this::readLinks);
    }

    @Override
    public void takeOver(byte[] handedOver) {
        submit(new Command("takeOver", plugin -> plugin.takeOver(handedOver)));
    }

    /** Sends the queued frames first. */
    @Override
    public void close() {
        if (!hasFailed()) {
            submit(new Command("close", _ -> ending = true));
            var _ = await("TransportSession.close", closed);
        }
        var _ = closed.copy()
                .completeOnTimeout(false, GRACE.toMillis(), TimeUnit.MILLISECONDS)
                .join();
    }

    @Override
    <T> Optional<T> ask(String method, Function<TransportSession, @Nullable T> call) {
        var result = new CompletableFuture<T>();
        submit(new Command(method, plugin -> answer(method, call.apply(plugin), result)));
        return await("TransportSession." + method, result);
    }

    /** The watch reports a single overdue call. The limit here is for a backlog of calls that are each in time. */
    private <T> Optional<T> await(String operation, CompletableFuture<T> result) {
        var limit = timeout.multipliedBy(3).dividedBy(2);
        var _ = CompletableFuture.anyOf(result, fault)
                .completeOnTimeout(false, limit.toMillis(), TimeUnit.MILLISECONDS)
                .join();
        if (!result.isDone() && !hasFailed()) {
            fail(PluginFaults.blocked(origin, operation, limit, io));
        }
        return hasFailed() ? Optional.empty() : Optional.of(result.join());
    }

    // ---- from any thread

    @Override
    void fail(PluginFaultException reason) {
        ending = true;
        if (fault.complete(String.valueOf(reason.getMessage()))) {
            wakeups.release();
            onFault.run();
        }
    }

    // ---- on the session's threads

    private void runIo(Transport transport, TransportSettings settings) {
        try {
            ioWatch.run(
                    "Transport.open",
                    () -> SharedSockets.observe(this::sharing, () -> openPlugin(transport, settings)));
            var plugin = session.get();
            if (sharesSockets) {
                opened.complete(Optional.of("the transport shares sockets"));
            } else if (plugin != null) {
                serve(plugin);
            }
        } finally {
            ending = true;
            closePlugin(ioWatch);
            closed.complete(true);
            commands.clear();
            inbox.close();
            ioWatch.close();
            wakeupWatch.close();
            wakeups.release();
        }
    }

    private Executor sharing() {
        sharesSockets = true;
        return Runnable::run; // the session is closed as soon as it is open
    }

    private void openPlugin(Transport transport, TransportSettings settings) {
        try {
            session.set(transport.open(settings, inbox));
            if (session.get() == null) {
                returnedNull("Transport.open");
            }
        } catch (IOException e) {
            opened.complete(Optional.of(String.valueOf(e.getMessage())));
        }
    }

    private void serve(TransportSession plugin) {
        long linksDue = System.nanoTime();
        while (!ending) {
            if (System.nanoTime() - linksDue >= 0) {
                call("links", () -> readLinks(plugin));
                linksDue = System.nanoTime() + POLL_NANOS;
            }
            receiving.set(true); // before the queue is checked: a command that is added later causes a wakeup
            long wait = opened.isDone() && commands.isEmpty() ? POLL_NANOS : 0;
            call("receive", () -> plugin.receive(wait));
            receiving.set(false);
            opened.complete(Optional.empty());
            for (var command = commands.poll(); command != null; command = commands.poll()) {
                var next = command.call();
                call(command.method(), () -> next.accept(plugin));
            }
        }
    }

    private void call(String method, PluginCalls.Action action) {
        if (!ending) {
            ioWatch.run("TransportSession." + method, action);
        }
    }

    private void runWaker() {
        while (!ending) {
            wakeups.acquireUninterruptibly();
            var plugin = session.get();
            if (plugin != null && !ending) {
                wakeupWatch.run("TransportSession.wakeup", () -> wake(plugin));
            }
        }
        if (hasFailed()) {
            abandonIo();
        }
    }

    private void wake(TransportSession plugin) {
        try {
            plugin.wakeup();
        } catch (RuntimeException e) {
            if (!ending) { // otherwise the session was closed meanwhile
                throw e;
            }
        }
    }

    /** Interrupts the I/O thread. If it stays blocked, closes the session from this thread, so that the sockets are released. */
    private void abandonIo() {
        ioWatch.close();
        wakeupWatch.close();
        try {
            io.join(GRACE.toMillis() / 2);
        } catch (InterruptedException _) {
            // the I/O thread has finished, and has closed the watch
        }
        commands.clear();
        inbox.close();
        closePlugin(wakeupWatch);
    }

    private void closePlugin(PluginWatch watch) {
        var plugin = session.getAndSet(null);
        if (plugin != null) {
            watch.run("TransportSession.close", plugin::close);
            closed.complete(true);
        }
    }
}

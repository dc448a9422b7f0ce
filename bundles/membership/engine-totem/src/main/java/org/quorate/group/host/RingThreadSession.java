package org.quorate.group.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginWatch;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.SharedSockets;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;
import org.quorate.threads.Supervised;

/**
 * Runs the session of a plugin on the ring thread, which owns the {@link SharedSockets}. Received frames are queued until the plugin's call
 * has returned, so that the ring's own work is not attributed to the plugin. A second thread calls {@code wakeup}, so that the plugin cannot
 * block a sender.
 */
final class RingThreadSession extends GuardedSession {
    private final Transport transport;
    private final TransportSettings settings;
    private final Runnable onFault;
    private final Consumer<String> fatal;
    private final RingThreadWatch watch;
    private final Thread waker;
    private final Semaphore wakeups = new Semaphore(0);
    private volatile @Nullable TransportSession session;
    private long linksDue = System.nanoTime();

    /**
     * Creates a session that is not open yet.
     *
     * @param onFault runs once, on any thread
     * @param fatal stops the node
     */
    RingThreadSession(
            Transport transport,
            TransportSettings settings,
            FrameReceiver receiver,
            Runnable onFault,
            Consumer<String> fatal) {
        super(transport, receiver, SessionOpener.pluginTimeout(settings));
        this.transport = transport;
        this.settings = settings;
        this.onFault = onFault;
        this.fatal = fatal;
        this.watch = new RingThreadWatch(origin, timeout, this::fail, fatal);
        this.waker = Thread.ofPlatform()
                .daemon()
                .name("quorate-transport-wakeup")
                .unstarted(Supervised.logged(this::runWaker));
    }

    @Override
    void open() throws IOException {
        var declined = new AtomicReference<String>();
        watch.run(
                "Transport.open",
                () -> SharedSockets.observe(() -> this::callListener, () -> openPlugin(declined::set)));
        refreshLinks(); // without receive: a session that is only opened for a test must not contact other nodes
        if (hasFailed() || session == null) {
            close();
            throw new IOException(hasFailed() ? fault.join() : declined.get());
        }
        waker.start();
    }

    private void openPlugin(Consumer<String> declined) {
        try {
            session = transport.open(settings, inbox);
            if (session == null) {
                returnedNull("Transport.open");
            }
        } catch (IOException e) {
            declined.accept(String.valueOf(e.getMessage()));
        }
    }

    private void callListener(Runnable callback) {
        if (!hasFailed()) {
            watch.run("DatagramListener", callback::run);
        }
    }

    @Override
    boolean isAlive() {
        return waker.isAlive();
    }

    @Override
    public void receive(long timeoutNanos) {
        poll(inbox.isEmpty() ? Math.min(timeoutNanos, POLL_NANOS) : 0);
        inbox.deliver(0);
    }

    private void poll(long waitNanos) {
        if (System.nanoTime() - linksDue >= 0) {
            refreshLinks();
        }
        call("receive", plugin -> plugin.receive(waitNanos));
    }

    @Override
    void refreshLinks() {
        call("links", this::readLinks);
        linksDue = System.nanoTime() + POLL_NANOS;
    }

    @Override
    public void send(int nodeId, ByteBuffer frame) {
        call("send", plugin -> plugin.send(nodeId, frame));
    }

    @Override
    public void broadcast(ByteBuffer frame) {
        call("broadcast", plugin -> plugin.broadcast(frame));
    }

    @Override
    public void flush() {
        call("flush", TransportSession::flush);
    }

    @Override
    public void wakeup() {
        if (wakeups.availablePermits() == 0) {
            wakeups.release();
        }
    }

    @Override
    public void takeOver(byte[] handedOver) {
        call("takeOver", plugin -> plugin.takeOver(handedOver));
    }

    @Override
    public void close() {
        var plugin = session;
        session = null;
        wakeups.release();
        inbox.close();
        watch.close();
        if (plugin != null) {
            try (var closing = new RingThreadWatch(
                    origin, timeout, this::fail, fatal)) { // the other watch ends at an overdue call
                closing.run("TransportSession.close", plugin::close);
            }
        }
    }

    private void call(String method, Consumer<TransportSession> call) {
        var plugin = session;
        if (plugin != null && !hasFailed()) {
            watch.run("TransportSession." + method, () -> call.accept(plugin));
        }
    }

    @Override
    <T> Optional<T> ask(String method, Function<TransportSession, @Nullable T> question) {
        var result = new CompletableFuture<T>();
        call(method, plugin -> answer(method, question.apply(plugin), result));
        return result.isDone() && !hasFailed() ? Optional.of(result.join()) : Optional.empty();
    }

    @Override
    void fail(PluginFaultException reason) {
        if (fault.complete(String.valueOf(reason.getMessage()))) {
            onFault.run();
        }
    }

    private void runWaker() {
        try (var wakeupWatch = new PluginWatch(origin, timeout, this::fail)) {
            while (session != null && !hasFailed()) {
                wakeups.acquireUninterruptibly();
                wakeupWatch.run("TransportSession.wakeup", this::wake);
            }
        }
    }

    private void wake() {
        var plugin = session;
        try {
            if (plugin != null) {
                plugin.wakeup();
            }
        } catch (RuntimeException e) {
            if (session != null) { // otherwise the session was closed meanwhile
                throw e;
            }
        }
    }
}

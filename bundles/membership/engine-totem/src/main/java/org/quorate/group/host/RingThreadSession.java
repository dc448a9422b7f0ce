package org.quorate.group.host;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.containment.PluginWatch;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.LinkStatus;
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
final class RingThreadSession implements GuardedSession {
    /** The longest wait in {@code receive}, and the interval at which the state of the links is read. */
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Transport transport;
    private final TransportSettings settings;
    private final PluginOrigin origin;
    private final Duration timeout;
    private final Runnable onFault;
    private final Consumer<String> fatal;
    private final PluginInbox inbox;
    private final RingThreadWatch watch;
    private final Thread waker;
    private final PluginLinks links = new PluginLinks();
    private final Semaphore wakeups = new Semaphore(0);
    private final CompletableFuture<String> fault = new CompletableFuture<>();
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
        this.transport = transport;
        this.settings = settings;
        this.origin = PluginOrigin.of(transport);
        this.timeout = SessionOpener.pluginTimeout(settings);
        this.onFault = onFault;
        this.fatal = fatal;
        this.inbox = new PluginInbox(receiver);
        this.watch = new RingThreadWatch(origin, timeout, this::fail, fatal);
        this.waker = Thread.ofPlatform()
                .daemon()
                .name("quorate-transport-wakeup")
                .unstarted(Supervised.logged(this::runWaker));
    }

    @Override
    public void open() throws IOException {
        var declined = new AtomicReference<String>();
        watch.run(
                "Transport.open",
                () -> SharedSockets.observe(() -> this::callListener, () -> openPlugin(declined::set)));
        readLinks(); // without receive: a session that is only opened for a test must not contact other nodes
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
    public boolean hasFailed() {
        return fault.isDone();
    }

    @Override
    public boolean isAlive() {
        return waker.isAlive();
    }

    @Override
    public void receive(long timeoutNanos) {
        poll(inbox.isEmpty() ? Math.min(timeoutNanos, POLL_NANOS) : 0);
        inbox.deliver(0);
    }

    private void poll(long waitNanos) {
        if (System.nanoTime() - linksDue >= 0) {
            readLinks();
        }
        call("receive", plugin -> plugin.receive(waitNanos));
    }

    private void readLinks() {
        call("links", plugin -> links.read(plugin, this::returnedNull));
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
    public boolean canUpdate(TransportSettings next) {
        return ask("canUpdate", plugin -> plugin.canUpdate(next)).orElse(false);
    }

    @Override
    public void update(TransportSettings next) throws IOException {
        var declined = ask("update", plugin -> {
                    try {
                        plugin.update(next);
                        return Optional.<String>empty();
                    } catch (IOException e) {
                        return Optional.of(String.valueOf(e.getMessage()));
                    }
                })
                .orElseGet(() -> Optional.of(fault.getNow("the session is closed")));
        if (declined.isPresent()) {
            throw new IOException(declined.get());
        }
        readLinks(); // the caller decides by the links of the new settings
    }

    @Override
    public byte[] handOver() {
        return ask("handOver", TransportSession::handOver).orElse(new byte[0]);
    }

    @Override
    public void takeOver(byte[] handedOver) {
        call("takeOver", plugin -> plugin.takeOver(handedOver));
    }

    @Override
    public List<LinkStatus> links() {
        return links.links();
    }

    @Override
    public List<AuthenticationFailures> authenticationFailures() {
        return links.failures();
    }

    @Override
    public Map<Integer, String> linkProblems() {
        return links.problems();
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

    /** Returns an empty result after a fault. */
    private <T> Optional<T> ask(String method, Function<TransportSession, @Nullable T> question) {
        var result = new CompletableFuture<T>();
        call(method, plugin -> {
            var value = question.apply(plugin);
            if (value == null) {
                returnedNull("TransportSession." + method);
            } else {
                result.complete(value);
            }
        });
        return result.isDone() && !hasFailed() ? Optional.of(result.join()) : Optional.empty();
    }

    private void returnedNull(String operation) {
        fail(PluginFaults.report(origin, operation + " returned null", null));
    }

    private void fail(PluginFaultException reason) {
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

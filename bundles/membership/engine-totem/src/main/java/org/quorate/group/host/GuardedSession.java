package org.quorate.group.host;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.containment.PluginFaultException;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.LinkStatus;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/** Wraps the session of a plugin. The first fault ends it. Subclasses decide which thread calls the plugin. */
abstract class GuardedSession implements TransportSession {
    /** The longest wait in {@code receive}, and the interval at which the state of the links is read. */
    static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    final PluginOrigin origin;
    final Duration timeout;
    final PluginInbox inbox;
    final CompletableFuture<String> fault = new CompletableFuture<>();

    // The last state of the links, which any thread can read without calling the plugin.
    private volatile List<LinkStatus> links = List.of();
    private volatile Map<Integer, String> problems = Map.of();
    private volatile List<AuthenticationFailures> failures = List.of();

    GuardedSession(Transport transport, FrameReceiver receiver, Duration timeout) {
        this.origin = PluginOrigin.of(transport);
        this.timeout = timeout;
        this.inbox = new PluginInbox(receiver);
    }

    /** Opens the plugin's session, and leaves nothing open on failure. */
    abstract void open() throws IOException;

    /** Returns whether a thread of this session still exists. */
    abstract boolean isAlive();

    /** Calls the plugin. Returns an empty result after a fault. */
    abstract <T> Optional<T> ask(String method, Function<TransportSession, @Nullable T> call);

    /** Runs {@link #readLinks} on the plugin's thread, and waits for it. */
    abstract void refreshLinks();

    abstract void fail(PluginFaultException reason);

    boolean hasFailed() {
        return fault.isDone();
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
        refreshLinks(); // the caller decides by the links of the new settings
    }

    @Override
    public byte[] handOver() {
        return ask("handOver", TransportSession::handOver).orElse(new byte[0]);
    }

    @Override
    public List<LinkStatus> links() {
        return links;
    }

    @Override
    public List<AuthenticationFailures> authenticationFailures() {
        return failures;
    }

    @Override
    public Map<Integer, String> linkProblems() {
        return problems;
    }

    void returnedNull(String operation) {
        fail(PluginFaults.report(origin, operation + " returned null", null));
    }

    <T> void answer(String method, @Nullable T value, CompletableFuture<T> result) {
        if (value == null) {
            returnedNull("TransportSession." + method);
        } else {
            result.complete(value);
        }
    }

    /** Copies the state of the links, because a collection can be plugin code and can contain null. */
    boolean readLinks(TransportSession plugin) {
        var status = plugin.links();
        var reasons = plugin.linkProblems();
        if (status == null || reasons == null) {
            returnedNull(status == null ? "TransportSession.links" : "TransportSession.linkProblems");
            return false;
        }
        var copy = List.copyOf(status);
        for (var link : copy) {
            Objects.requireNonNull(link.address(), "the address of a link is null");
            Objects.requireNonNull(link.quality(), "the quality of a link is null");
        }
        failures = List.copyOf(plugin.authenticationFailures());
        links = copy;
        problems = Map.copyOf(reasons);
        return true;
    }
}

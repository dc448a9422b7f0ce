package org.quorate.group.host;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/** Opens a built-in transport directly, and a plugin's transport as a {@link PluginSession}. Used on the ring thread. */
final class SessionOpener {
    /** Bounds the threads that a plugin can block. */
    private static final int MAX_BLOCKED = 4;

    /** A plugin that fails at once is not opened in a tight loop. */
    private static final Duration PAUSE = Duration.ofMillis(900);

    private record Opened(PluginOrigin origin, PluginSession session, long nanos) {}

    private final Consumer<Transport> onFault;
    private final List<Opened> opened = new ArrayList<>();

    /** @param onFault receives a transport whose session has failed, on any thread */
    SessionOpener(Consumer<Transport> onFault) {
        this.onFault = onFault;
    }

    /** Returns the limit for a call into a plugin of the ring: short enough to recover before the token is declared lost. */
    static Duration pluginTimeout(TransportSettings settings) {
        return Duration.ofMillis(Math.clamp(settings.tokenMillis() / 2, 1000, 3000));
    }

    TransportSession open(Transport transport, TransportSettings settings, FrameReceiver receiver) throws IOException {
        var origin = PluginOrigin.of(transport);
        if (origin.builtIn()) {
            return transport.open(settings, receiver);
        }
        prune();
        var failed = opened.stream()
                .filter(earlier -> earlier.origin.equals(origin) && earlier.session.hasFailed())
                .toList();
        if (failed.size() >= MAX_BLOCKED || failed.stream().anyMatch(SessionOpener::isRecent)) {
            throw new IOException("plugin " + origin + " has failed; see plugin:list, then update or remove it");
        }
        var session = new PluginSession(
                transport, settings, receiver, pluginTimeout(settings), () -> onFault.accept(transport));
        opened.add(new Opened(origin, session, System.nanoTime()));
        session.open();
        return session;
    }

    /** Drops the sessions of a transport that is unregistered, which would keep its classes loaded. */
    void forget(Transport transport) {
        var origin = PluginOrigin.of(transport);
        opened.removeIf(earlier -> earlier.origin.equals(origin));
    }

    private void prune() {
        opened.removeIf(earlier -> !earlier.session.isAlive() && !isRecent(earlier));
    }

    private static boolean isRecent(Opened earlier) {
        return System.nanoTime() - earlier.nanos < PAUSE.toNanos();
    }
}

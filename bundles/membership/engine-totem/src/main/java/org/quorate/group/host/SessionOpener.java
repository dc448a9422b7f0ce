package org.quorate.group.host;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.containment.PluginOrigin;
import org.quorate.spi.transport.FrameReceiver;
import org.quorate.spi.transport.Transport;
import org.quorate.spi.transport.TransportSession;
import org.quorate.spi.transport.TransportSettings;

/**
 * Opens a built-in transport directly, and a plugin's transport as a {@link PluginSession}. A plugin that turns out to share sockets is
 * opened again as a {@link RingThreadSession}. Used on the ring thread.
 */
final class SessionOpener {
    private static final System.Logger LOG = System.getLogger(SessionOpener.class.getName());

    /** Bounds the threads that a plugin can block. */
    private static final int MAX_BLOCKED = 4;

    /** A plugin that fails at once is not opened in a tight loop. */
    private static final Duration PAUSE = Duration.ofMillis(900);

    private record Opened(PluginOrigin origin, GuardedSession session, long nanos) {}

    private final Consumer<Transport> onFault;
    private final Consumer<String> fatal;
    private final Set<Transport> sharing = Collections.newSetFromMap(new IdentityHashMap<>());
    private final List<Opened> opened = new ArrayList<>();

    /**
     * @param onFault receives a transport whose session has failed, on any thread
     * @param fatal stops the node
     */
    SessionOpener(Consumer<Transport> onFault, Consumer<String> fatal) {
        this.fatal = fatal;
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
            throw new IOException(
                    "plugin " + origin + " has failed; see 'quorate plugin list', then update or remove it");
        }
        Runnable reportFault = () -> onFault.accept(transport);
        if (!sharing.contains(transport)) {
            var contained = new PluginSession(transport, settings, receiver, pluginTimeout(settings), reportFault);
            try {
                return start(origin, contained);
            } catch (IOException e) {
                if (!contained.needsRingThread()) {
                    throw e;
                }
                sharing.add(transport);
                LOG.log(Level.INFO, "plugin {0}: its transport shares sockets, so it runs on the ring thread", origin);
            }
        }
        return start(origin, new RingThreadSession(transport, settings, receiver, reportFault, fatal));
    }

    private TransportSession start(PluginOrigin origin, GuardedSession session) throws IOException {
        opened.add(new Opened(origin, session, System.nanoTime()));
        session.open();
        return session;
    }

    /** Drops the sessions of a transport that is unregistered, which would keep its classes loaded. */
    void forget(Transport transport) {
        var origin = PluginOrigin.of(transport);
        sharing.remove(transport);
        opened.removeIf(earlier -> earlier.origin.equals(origin));
    }

    private void prune() {
        opened.removeIf(earlier -> !earlier.session.isAlive() && !isRecent(earlier));
    }

    private static boolean isRecent(Opened earlier) {
        return System.nanoTime() - earlier.nanos < PAUSE.toNanos();
    }
}

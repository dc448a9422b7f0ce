package org.quorate.peers;

import java.io.IOException;
import java.net.Socket;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.quorate.containment.PluginCalls;
import org.quorate.containment.PluginContext;
import org.quorate.containment.PluginFaults;
import org.quorate.containment.PluginOrigin;
import org.quorate.peer.PeerService;
import org.quorate.peers.Message.Request;

/**
 * Supervises the connections that plugins serve. A connection may last for hours, so a service counts as blocked only if it continues after
 * its caller has timed out. Thread safe.
 */
final class PluginSessions {
    private static final Duration GRACE = Duration.ofSeconds(5);

    private record Session(PluginOrigin plugin, String operation, Thread thread, AtomicBoolean blocked) {}

    private final Map<String, Session> sessions = new ConcurrentHashMap<>();
    private final ScheduledExecutorService timer;

    PluginSessions(ScheduledExecutorService timer) {
        this.timer = timer;
    }

    /** Refuses a plugin with too many blocked calls, which bounds its threads. */
    void admit(PluginOrigin plugin) throws IOException {
        if (sessions.values().stream()
                        .filter(session -> session.plugin.equals(plugin) && session.blocked.get())
                        .count()
                >= PluginCalls.MAX_ABANDONED) {
            throw new IOException(
                    "plugin " + plugin + " has " + PluginCalls.MAX_ABANDONED + " blocked calls; update or remove it");
        }
    }

    /** Calls the service on this thread. After a failure the connection is reset, so that the caller does not take it for a complete reply. */
    void serve(PeerService service, Request request, Connection connection, Socket tcp) throws IOException {
        var session = new Session(
                PluginOrigin.of(service),
                "PeerService " + request.service(),
                Thread.currentThread(),
                new AtomicBoolean());
        sessions.put(request.id(), session);
        try (var _ = PluginContext.enter(session.plugin)) {
            service.serve(connection);
        } catch (Throwable failure) {
            if (!tcp.isClosed()) {
                tcp.setSoLinger(true, 0);
            }
            if (failure instanceof IOException || failure instanceof InterruptedException) {
                throw new IOException("plugin " + session.plugin + ": " + failure, failure);
            }
            var _ = PluginFaults.threw(session.plugin, session.operation, failure);
        } finally {
            sessions.remove(request.id());
        }
    }

    /** Reports and interrupts the service of a connection, unless it returns soon. */
    void abandoned(String id) {
        var _ = timer.schedule(
                () -> {
                    var session = sessions.get(id);
                    if (session != null) {
                        session.blocked.set(true);
                        var _ = PluginFaults.blocked(
                                session.plugin, session.operation + ", whose caller timed out,", GRACE, session.thread);
                        session.thread.interrupt();
                    }
                },
                GRACE.toNanos(),
                TimeUnit.NANOSECONDS);
    }
}

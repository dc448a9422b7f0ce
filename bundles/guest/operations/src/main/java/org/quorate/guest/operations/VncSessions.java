package org.quorate.guest.operations;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.quorate.access.Caller;
import org.quorate.access.UserConfig;
import org.quorate.spi.operation.OperationException;

/** The sessions of this node, by port number. Nothing listens on these ports. Thread safe. */
final class VncSessions {
    static final int FIRST_PORT = 5900;
    static final int LAST_PORT = 5999;
    static final int MAX_PER_USER = 16;

    private final Map<Integer, VncSession> sessions = new HashMap<>();

    /** Counts tokens with their user, who can create any number of them. The last ports are reserved for {@code root@pam}. */
    synchronized VncSession open(Caller caller, long vmid) {
        var user = UserConfig.userOf(caller.getName());
        if (sessions.values().stream()
                        .filter(other -> UserConfig.userOf(other.user).equals(user))
                        .count()
                >= MAX_PER_USER) {
            throw OperationException.conflict(
                    user + " already has " + MAX_PER_USER + " VNC sessions on this node; close one");
        }
        int port = IntStream.rangeClosed(FIRST_PORT, caller.isRoot() ? LAST_PORT : LAST_PORT - MAX_PER_USER)
                .filter(number -> !sessions.containsKey(number))
                .findFirst()
                .orElseThrow(() -> OperationException.conflict(
                        "this node already has " + sessions.size() + " VNC sessions; try again when one is closed"));
        var session = new VncSession(caller.getName(), vmid, port);
        sessions.put(port, session);
        return session;
    }

    synchronized Optional<VncSession> find(int port) {
        return Optional.ofNullable(sessions.get(port));
    }

    synchronized void remove(VncSession session) {
        sessions.remove(session.port, session);
    }

    synchronized void endAll(String reason) {
        sessions.values().forEach(session -> session.end(reason));
    }
}

package org.quorate.rest.terminal;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.function.LongSupplier;
import org.quorate.access.AccessRefusedException;
import org.quorate.access.AuditLog;
import org.quorate.access.Caller;
import org.quorate.spi.operation.OperationException;

/** The terminals of this node, with their owners, limits and timeouts. Thread safe. */
final class Sessions implements AutoCloseable {
    static final int MAX_PER_USER = 16;

    /** Does not apply to {@code root@pam}, so that other users cannot lock it out. */
    static final int MAX_PER_NODE = 64;

    /** A client that sends no request for this long has gone. */
    static final Duration ABANDONED = Duration.ofMinutes(2);

    private static final String STOPPING = "the REST API is stopping, or its terminal settings have changed";

    private final Revalidation access;
    private final AuditLog audit;
    private final Duration idleTimeout;
    private final LongSupplier nanoTime;
    private final Map<String, Session> sessions = new ConcurrentHashMap<>();
    private boolean closed;

    /** Returns a caller with its current privileges. */
    interface Revalidation {
        Caller revalidate(Caller caller) throws AccessRefusedException;
    }

    Sessions(Revalidation access, AuditLog audit, Duration idleTimeout, LongSupplier nanoTime) {
        this.access = access;
        this.audit = audit;
        this.idleTimeout = idleTimeout;
        this.nanoTime = nanoTime;
    }

    /** Connects to a target, and returns the ID of the session. The caller's earlier session on the same serial port ends. */
    synchronized String open(Caller caller, Target target) {
        if (closed) {
            throw OperationException.conflict(STOPPING + "; try again");
        }
        if (!target.admits().test(caller)) {
            throw OperationException.forbidden("no access to " + target.name());
        }
        releasePort(caller, target);
        requireRoom(caller);
        Session session;
        try {
            session = new Session(
                    caller,
                    target,
                    target.connector().connect(),
                    nanoTime,
                    reason -> audit.completed("rest", caller.getName(), "close " + target.name(), reason));
        } catch (IOException e) {
            throw OperationException.conflict("cannot open " + target.name() + ": " + e.getMessage());
        }
        var id = UUID.randomUUID().toString();
        sessions.put(id, session);
        session.start();
        return id;
    }

    private void releasePort(Caller caller, Target target) {
        for (var other : running()) {
            if (target.port().isPresent() && target.port().equals(other.target().port())) {
                if (!other.belongsTo(caller) && !caller.isRoot()) {
                    throw OperationException.conflict(target.name() + " is in use by "
                            + other.owner().getName() + "; try again when that terminal is closed");
                }
                other.end(caller.getName() + " has connected from another terminal");
            }
        }
    }

    private void requireRoom(Caller caller) {
        if (sessions.size() >= MAX_PER_NODE) {
            sessions.values().removeIf(session -> !session.isOpen());
        }
        var running = running();
        var remedy = "; close one, or wait " + ABANDONED.toMinutes() + " minutes for abandoned ones to expire";
        if (running.stream().filter(session -> session.belongsTo(caller)).count() >= MAX_PER_USER) {
            throw OperationException.conflict(
                    caller.getName() + " already has " + MAX_PER_USER + " terminals on this node" + remedy);
        }
        if (running.size() >= MAX_PER_NODE && !caller.isRoot()) {
            throw OperationException.conflict("this node already has " + MAX_PER_NODE + " terminals" + remedy);
        }
    }

    boolean isEmpty() {
        return sessions.isEmpty();
    }

    private List<Session> running() {
        return sessions.values().stream().filter(Session::isOpen).toList();
    }

    /** Returns a session of the caller, after checking its privileges again. Another user's session counts as missing. */
    Session find(Caller caller, String id) {
        var session = sessions.get(id);
        if (session == null || !session.belongsTo(caller)) {
            throw OperationException.notFound("terminal '" + id + "'");
        }
        if (!revalidate(session)) {
            throw OperationException.forbidden(
                    "no longer any access to " + session.target().name());
        }
        return session;
    }

    /** Ends and forgets a session of the caller. */
    void delete(Caller caller, String id) {
        find(caller, id).end("closed by the user");
        sessions.remove(id);
    }

    /** Ends the sessions that are abandoned, idle or no longer permitted. Called regularly, because accounts expire without an event. */
    void sweep() {
        sessions.forEach((id, session) -> {
            if (session.sinceLastRequest().compareTo(ABANDONED) >= 0) {
                session.end("the client has gone");
                sessions.remove(id);
            } else if (revalidate(session) && session.sinceLastTraffic().compareTo(idleTimeout) >= 0) {
                session.end("no input or output for " + idleTimeout.toMinutes() + " minutes");
            }
        });
    }

    /** Returns whether the owner may still use the session. Ends it otherwise, also if the check itself fails. */
    private boolean revalidate(Session session) {
        boolean admitted = false;
        try {
            admitted = session.target().admits().test(access.revalidate(session.owner()));
        } catch (AccessRefusedException _) {
            // the user or token was removed or disabled, or has expired
        } finally {
            if (!admitted) {
                session.end("access was revoked");
            }
        }
        return admitted;
    }

    /** Ends all sessions, and waits for their programs. */
    @Override
    public synchronized void close() {
        closed = true;
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            sessions.values().forEach(session -> threads.execute(() -> session.end(STOPPING)));
        }
        sessions.clear();
    }
}

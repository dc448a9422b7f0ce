package org.quorate.shell.ssh;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.quorate.threads.DelayedTask;
import org.quorate.threads.Supervised;

/** Closes the sessions of users who may no longer use the shell. It polls while sessions exist, because accounts expire without an event. */
final class SessionGuard implements SessionListener, AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SessionGuard.class.getName());
    private static final Duration INTERVAL = Duration.ofMillis(500);

    private final Users users;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-ssh-sessions").factory());
    private final DelayedTask nextCheck = new DelayedTask(timer, INTERVAL, this::checkAll);
    private final Set<Session> sessions = ConcurrentHashMap.newKeySet();

    SessionGuard(Users users) {
        this.users = users;
    }

    @Override
    public void sessionCreated(Session session) {
        sessions.add(session);
        nextCheck.request();
    }

    /** Checks a session before it starts a command or a prompt. */
    void admit(Session session) throws IOException {
        if (!users.revalidate(session)) {
            throw new IOException(session.getUsername() + " may no longer use the shell");
        }
    }

    private void checkAll() {
        sessions.removeIf(Session::isClosed);
        sessions.stream().filter(Session::isAuthenticated).forEach(this::check);
        if (!sessions.isEmpty()) {
            nextCheck.request();
        }
    }

    private void check(Session session) {
        try {
            users.revalidate(session);
        } catch (RuntimeException e) {
            LOG.log(
                    Level.ERROR,
                    "ssh: the session of " + session.getUsername() + " cannot be checked, and is closed",
                    e);
            session.close(true);
        }
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}

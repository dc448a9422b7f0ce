package org.quorate.shell.ssh;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.server.SshServer;
import org.quorate.threads.Supervised;

/** Closes the sessions of users who may no longer use the shell. It polls, because accounts also expire without any change of a file. */
final class SessionGuard implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(SessionGuard.class.getName());
    private static final long INTERVAL_MILLIS = 500;

    private final SshServer server;
    private final Users users;
    private final ScheduledExecutorService timer =
            Supervised.executor(Thread.ofVirtual().name("quorate-ssh-sessions").factory());

    SessionGuard(SshServer server, Users users) {
        this.server = server;
        this.users = users;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the executor logs failures
    void start() {
        timer.scheduleWithFixedDelay(this::checkAll, INTERVAL_MILLIS, INTERVAL_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** Checks a session before it starts a command or a prompt. */
    void admit(Session session) throws IOException {
        if (!users.revalidate(session)) {
            throw new IOException(session.getUsername() + " may no longer use the shell");
        }
    }

    private void checkAll() {
        server.getActiveSessions().stream().filter(Session::isAuthenticated).forEach(this::check);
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

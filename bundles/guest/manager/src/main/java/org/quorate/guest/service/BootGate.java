package org.quorate.guest.service;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import org.quorate.support.Systemd;

/**
 * Holds automatic starts while the unit {@code quorate-guests.service} waits for the storage services that it is ordered after. A node
 * that is not a system service, or has no such unit, is never held. Thread safe.
 */
final class BootGate {
    private static final System.Logger LOG = System.getLogger(BootGate.class.getName());
    private static final String UNIT = "quorate-guests.service";

    /** Returns what {@code systemctl list-jobs} prints about the unit. */
    @FunctionalInterface
    interface Jobs {
        String list() throws IOException, InterruptedException;
    }

    private final Jobs jobs;
    private volatile boolean open;
    private final AtomicLong queries = new AtomicLong();

    BootGate(Jobs jobs) {
        this.jobs = jobs;
    }

    static BootGate ofMachine() {
        return new BootGate(() -> Systemd.service().isEmpty()
                ? ""
                : Systemd.run(List.of("systemctl", "list-jobs", "--no-legend", "--full", UNIT)));
    }

    /** Returns why guests have to wait. Once it is empty, it stays empty. */
    Optional<String> obstacle() throws InterruptedException {
        query(queries.get());
        return open
                ? Optional.empty()
                : Optional.of(UNIT + " has not started; 'systemctl list-jobs' shows the services that it waits for");
    }

    /** Callers that arrive during a query share its result. */
    private synchronized void query(long completed) throws InterruptedException {
        if (open || queries.get() != completed) {
            return;
        }
        try {
            open = jobs.list().lines().noneMatch(job -> job.matches(".*\\sstart\\s.*"));
        } catch (InterruptedIOException _) {
            // systemd is busy; the next call asks again
        } catch (IOException e) {
            LOG.log(Level.WARNING, "guests do not wait for {0}: {1}", UNIT, e.getMessage());
            open = true;
        }
        queries.incrementAndGet();
    }
}

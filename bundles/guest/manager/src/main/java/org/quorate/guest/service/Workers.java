package org.quorate.guest.service;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.threads.Supervised;
import org.quorate.tree.Author;

/** Runs the steps of a start-all or stop-all in parallel, and collects their failures. One thread controls it. */
final class Workers {
    /** The work on one guest. */
    @FunctionalInterface
    interface Job {
        void run() throws GuestException, InterruptedException;
    }

    private final Semaphore slots;
    private final Consumer<String> log;
    private final Map<GuestId, Thread> threads = new LinkedHashMap<>();
    private final Set<GuestId> succeeded = ConcurrentHashMap.newKeySet();

    Workers(int maximum, Consumer<String> log) {
        slots = new Semaphore(maximum);
        this.log = log;
    }

    /** Waits for a free slot, logs the announcement and starts the job. */
    void launch(GuestId guest, String announcement, Job job) throws InterruptedException {
        slots.acquire();
        log.accept(announcement);
        var author = Author.current().orElse(new Author("", ""));
        Runnable work = () -> ScopedValue.where(Author.CURRENT, author).run(() -> perform(guest, job));
        threads.put(
                guest, Thread.ofVirtual().name("quorate-guest-" + guest.id()).start(Supervised.logged(work)));
    }

    private void perform(GuestId guest, Job job) {
        try {
            job.run();
            succeeded.add(guest);
        } catch (GuestException e) {
            log.accept("failed: " + e.getMessage());
        } catch (InterruptedException _) {
            log.accept(guest + ": aborted");
        } finally {
            slots.release();
        }
    }

    /** Waits for one job, and returns whether it succeeded. */
    boolean await(GuestId guest) throws InterruptedException {
        Objects.requireNonNull(threads.get(guest)).join();
        return succeeded.contains(guest);
    }

    void awaitAll() throws InterruptedException {
        for (var thread : threads.values()) {
            thread.join();
        }
    }

    void interrupt() {
        threads.values().forEach(Thread::interrupt);
    }

    /** Names the guests whose jobs have not succeeded. */
    List<String> failed() {
        return threads.keySet().stream()
                .filter(guest -> !succeeded.contains(guest))
                .map(GuestId::toString)
                .toList();
    }
}

package org.quorate.guest.service;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.function.Consumer;
import org.quorate.guest.GuestException;
import org.quorate.tasks.Cancellation;
import org.quorate.threads.Supervised;
import org.quorate.tree.Author;

/** Runs the steps of a start-all or stop-all in parallel, and collects their failures. One thread controls it. */
final class Workers {
    /** The work on one guest. */
    @FunctionalInterface
    interface Job {
        void run() throws GuestException, InterruptedException;
    }

    /** Finds out why a job cannot make progress. */
    @FunctionalInterface
    interface Stall {
        Optional<String> reason(GuestId guest) throws InterruptedException;
    }

    private static final Duration FIRST_STALL_CHECK = Duration.ofSeconds(2);
    private static final Duration STALL_CHECK_INTERVAL = Duration.ofSeconds(10);

    private final Stall stall;

    /** Each opens when its job has ended or stalled, and so no longer holds up other jobs. */
    private final Map<GuestId, CountDownLatch> turns = new LinkedHashMap<>();

    private final Semaphore slots;
    private final Consumer<String> log;
    private final Map<GuestId, Thread> threads = new LinkedHashMap<>();
    private final Set<GuestId> succeeded = ConcurrentHashMap.newKeySet();

    Workers(int maximum, Consumer<String> log, Stall stall) {
        this.stall = stall;
        slots = new Semaphore(maximum);
        this.log = log;
    }

    /** Waits for a free slot, logs the announcement and starts the job. */
    void launch(GuestId guest, String announcement, Job job) throws InterruptedException {
        slots.acquire();
        log.accept(announcement);
        var author = Author.current().orElse(new Author("", ""));
        Runnable work = () -> ScopedValue.where(Author.CURRENT, author).run(() -> perform(guest, job));
        // A virtual thread that blocks in a file system would take one of the few carriers with it.
        var thread =
                Thread.ofPlatform().daemon().name("quorate-guest-" + guest.id()).start(Supervised.logged(work));
        var turn = new CountDownLatch(1);
        threads.put(guest, thread);
        turns.put(guest, turn);
        Thread.ofVirtual().name("quorate-guest-watch").start(Supervised.logged(() -> watch(guest, thread, turn)));
    }

    /** Frees the slot of a job when it ends or stalls. */
    private void watch(GuestId guest, Thread thread, CountDownLatch turn) {
        try {
            for (var delay = FIRST_STALL_CHECK; !thread.join(delay); delay = STALL_CHECK_INTERVAL) {
                var reason = stall.reason(guest);
                if (reason.isPresent() && thread.isAlive()) {
                    log.accept("continuing without waiting for " + guest + ": " + reason.get());
                    return;
                }
            }
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        } finally {
            slots.release();
            turn.countDown();
        }
    }

    private void perform(GuestId guest, Job job) {
        try {
            job.run();
            succeeded.add(guest);
        } catch (GuestException e) {
            log.accept("failed: " + e.getMessage());
        } catch (InterruptedException _) {
            log.accept(guest + ": aborted");
        }
    }

    /** Waits until one job has ended or stalled, and returns whether it succeeded. */
    boolean await(GuestId guest) throws InterruptedException {
        Objects.requireNonNull(turns.get(guest)).await();
        return succeeded.contains(guest);
    }

    /** Waits until every job has ended or stalled. */
    void awaitTurns() throws InterruptedException {
        for (var turn : turns.values()) {
            turn.await();
        }
    }

    void awaitAll() throws InterruptedException {
        for (var thread : threads.values()) {
            thread.join();
        }
    }

    /** Waits for the jobs after the task was stopped. */
    void awaitRest() throws InterruptedException {
        try {
            Cancellation.check();
        } catch (InterruptedException _) {
            log.accept("skipping the remaining guests"); // From here on, the stop does not interrupt this thread.
        }
        awaitAll();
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

package org.quorate.group.host;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import org.quorate.totem.RingEffect;
import org.quorate.totem.service.Executive;

/**
 * Lets another thread drive the core while the ring thread sleeps and the token is here: a message is then in order after microseconds, and
 * neither thread has to wake the other ({@code docs/design/scheduling.md}).
 *
 * <p>The ring thread has the lock of the core whenever it is awake. A stand-in never waits for it, calls no listener with it, and does not touch
 * the transport: frames wait here for the ring thread.
 */
final class StandIn {
    /** Events for each listener. The ring thread may add to them meanwhile, for as long as others send, and a stand-in has work of its own. */
    static final int MOST_OFFERED = 32;

    /** So long after one has stood in, the next one is expected. */
    private static final long EXPECTED_NANOS = TimeUnit.MILLISECONDS.toNanos(2);

    /** Meanwhile the ring thread sleeps no longer than the token waits for a next message: so it need not be woken to set that timer. */
    private static final long NAP_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private final RingHost host;
    private final Thread ringThread;
    private final Executive executive;
    private final Timers timers;
    private final Intake intake;
    private final PendingWakeups wakeups;
    private final Departures departures;
    private final ReentrantLock core = new ReentrantLock();

    // ---- guarded by the lock

    private final Queue<RingEffect> unsent = new ArrayDeque<>();
    private long sleepsSinceNanos;
    private long sleepsForNanos;
    private long actedNanos = System.nanoTime() - EXPECTED_NANOS;

    StandIn(
            RingHost host,
            Thread ringThread,
            Executive executive,
            Timers timers,
            Intake intake,
            PendingWakeups wakeups,
            Departures departures) {
        this.host = host;
        this.ringThread = ringThread;
        this.executive = executive;
        this.timers = timers;
        this.intake = intake;
        this.wakeups = wakeups;
        this.departures = departures;
    }

    // ---- on the ring thread

    /** Others may stand in until it {@linkplain #resumes resumes}. Answers how long it is to sleep at most. */
    long sleeps(long nowNanos, long timeoutNanos) {
        boolean expected =
                nowNanos - actedNanos < EXPECTED_NANOS && executive.ring().atHand();
        long most = expected ? Math.min(timeoutNanos, NAP_NANOS) : timeoutNanos;
        sleepsSinceNanos = nowNanos;
        sleepsForNanos = most;
        core.unlock();
        return most;
    }

    /** To be called before it touches the core, as often as it likes. What was left for it is sent first. */
    void resumes() {
        if (!core.isHeldByCurrentThread()) {
            core.lock();
            for (var effect = unsent.poll(); effect != null; effect = unsent.poll()) {
                host.perform(effect);
            }
        }
    }

    // ---- on any thread

    /** Whether this thread stands in now. */
    boolean isActing() {
        return Thread.currentThread() != ringThread && core.isHeldByCurrentThread();
    }

    /** Keeps an effect for the ring thread if it is for the transport, and this is another thread. Answers whether it did. */
    boolean defers(RingEffect effect) {
        boolean sends = effect instanceof RingEffect.Broadcast || effect instanceof RingEffect.Send;
        return sends && isActing() && unsent.add(effect);
    }

    /** Runs a task as the ring thread would, and takes the messages that wait. Answers false, and does nothing, if that cannot be now. */
    boolean run(Runnable task) {
        if (Thread.currentThread() == ringThread || core.isHeldByCurrentThread() || !core.tryLock()) {
            return false;
        }
        if (!executive.isSynchronised() || !executive.ring().atHand()) {
            core.unlock();
            return false;
        }
        try {
            task.run();
        } finally {
            finish();
        }
        return true;
    }

    /** Drives the core on this thread if that can be, and else has the ring thread do it. */
    void executes(Runnable work) {
        if (!run(() -> drive(work))) {
            host.execute(work);
        }
    }

    /** A defect of the core stops the ring, on whichever thread it shows. */
    private void drive(Runnable work) {
        try {
            work.run();
        } catch (RuntimeException | Error e) {
            host.execute(() -> {
                throw e;
            });
        }
    }

    /** Frames are to leave while the listeners hear; a timer can wait until they have. */
    private void finish() {
        List<LocalProcess> untold;
        boolean sends;
        boolean oversleeps;
        try {
            actedNanos = System.nanoTime();
            drive(intake::take);
            departures.keptBack(executive.ring().keepsBack());
            untold = wakeups.take();
            sends = !unsent.isEmpty();
            oversleeps = timers.untilNext(sleepsSinceNanos) < sleepsForNanos;
            sleepsForNanos = sends || oversleeps ? 0 : sleepsForNanos;
        } finally {
            core.unlock();
        }
        if (sends) {
            host.wake();
        }
        untold.forEach(process -> process.signal(MOST_OFFERED));
        if (oversleeps && !sends) {
            host.wake();
        }
    }
}

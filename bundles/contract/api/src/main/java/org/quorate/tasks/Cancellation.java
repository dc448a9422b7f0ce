package org.quorate.tasks;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stops {@linkplain Tasks.Stoppable work} at places that the work has declared safe. Thread safe.
 *
 * <p>The work's thread is interrupted only inside an {@link #interruptible} section, and at most once. So a stop never breaks an allocation,
 * a change of a configuration or a rollback. Elsewhere the request waits for the next section, {@link #check} or {@link #commit}.
 * The static methods refer to the task of the calling thread, and do nothing on any other thread.
 *
 * <pre>{@code
 * try (var _ = Cancellation.interruptible()) {
 *     copy(source, draft);
 * }
 * Cancellation.commit("it is replacing the file");
 * }</pre>
 */
public final class Cancellation {
    private static final ScopedValue<Cancellation> CURRENT = ScopedValue.newInstance();

    /** Guards the fields of the sections. An interrupt can block in a file system, so it must not hold this object's monitor. */
    private final Object delivery = new Object();

    private @Nullable Thread thread;
    private int depth;
    private boolean delivered;
    private boolean interruptSent;
    private @Nullable String requester;
    private @Nullable String refusal;

    /** A part of the work that a stop may interrupt. */
    public interface Section extends AutoCloseable {
        /** Ends the section, and clears the stop's interrupt so that the work can roll back. */
        @Override
        void close();
    }

    /** Creates the state of one task. Only the provider of {@link Tasks} and tests need this. */
    public Cancellation() {}

    /**
     * Begins a section, typically a copy or a wait. Sections may be nested. The interrupt can surface as an I/O error, or go unnoticed at
     * the end of the section, so call {@link #check} or {@link #commit} before the next step.
     *
     * @throws InterruptedException if a stop has been requested
     */
    public static Section interruptible() throws InterruptedException {
        return CURRENT.isBound() ? CURRENT.get().enter() : () -> {};
    }

    /** Throws if a stop has been requested. */
    public static void check() throws InterruptedException {
        if (isRequested()) {
            var current = CURRENT.get();
            synchronized (current.delivery) {
                current.delivered = true;
                current.clearInterrupt();
            }
            throw new InterruptedException("stopped by " + current.requester().orElse(""));
        }
    }

    /**
     * Passes the point of no return: later requests are refused.
     *
     * @param reason completes "the task can no longer be stopped, because"
     * @throws InterruptedException if a stop has been requested; the work must roll back
     */
    public static void commit(String reason) throws InterruptedException {
        if (CURRENT.isBound()) {
            CURRENT.get().refuse(reason);
            check();
        }
    }

    /** Returns whether a stop has been requested. This distinguishes a stop from other interrupts. */
    public static boolean isRequested() {
        return CURRENT.isBound() && CURRENT.get().requester().isPresent();
    }

    /** Returns the user who has requested a stop of the calling thread's task. */
    public static Optional<String> currentRequester() {
        return CURRENT.isBound() ? CURRENT.get().requester() : Optional.empty();
    }

    /** Performs work on the calling thread. */
    public void run(Tasks.Work work, Consumer<String> log) throws Exception {
        ScopedValue.where(CURRENT, this).call(() -> {
            work.run(log);
            return true;
        });
    }

    /**
     * Records a request to stop. Does not block. Call {@link #interrupt} next.
     *
     * @return the reason that was given to {@link #commit}, if the request is refused
     */
    public synchronized Optional<String> request(String user) {
        if (requester == null && refusal == null) {
            requester = user;
        }
        return requester == null ? Optional.ofNullable(refusal) : Optional.empty();
    }

    /** Returns the user whose request was accepted. */
    public synchronized Optional<String> requester() {
        return Optional.ofNullable(requester);
    }

    /** Interrupts the work if a stop was requested and it is in a section. Blocks while the work is blocked in a file channel. */
    public void interrupt() {
        synchronized (delivery) {
            if (requester().isPresent() && thread != null && depth > 0 && !delivered) {
                delivered = true;
                interruptSent = true;
                thread.interrupt();
            }
        }
    }

    private synchronized void refuse(String reason) {
        refusal = reason;
    }

    private Section enter() throws InterruptedException {
        synchronized (delivery) {
            check();
            thread = Thread.currentThread();
            depth++;
        }
        return this::leave;
    }

    private void leave() {
        synchronized (delivery) {
            if (--depth == 0) {
                clearInterrupt();
            }
        }
    }

    private void clearInterrupt() {
        if (interruptSent) {
            interruptSent = false;
            Thread.interrupted();
        }
    }
}

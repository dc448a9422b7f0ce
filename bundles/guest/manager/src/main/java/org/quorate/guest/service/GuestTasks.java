package org.quorate.guest.service;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.quorate.access.Caller;
import org.quorate.guest.GuestException;
import org.quorate.guest.GuestException.Kind;
import org.quorate.tasks.Cancellation;
import org.quorate.tasks.Tasks;
import org.quorate.tree.Author;

/** Runs operations on guests as tasks, in the name of their callers, and can abort them. */
final class GuestTasks {
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(3);

    /** The types of the tasks that an operator can stop. Their work uses {@link Cancellation}. */
    private static final Pattern STOPPABLE =
            Pattern.compile("(qm|vz)(clone|config|create|move|reboot|restore|shutdown)|startall|stopall|verify|vzdump");

    /** The work of a task. */
    @FunctionalInterface
    interface Work {
        void run(Consumer<String> log) throws GuestException, InterruptedException;
    }

    private record Running(String type, String subject) {}

    private final Tasks tasks;
    private final Reservations reservations;
    private final Map<Thread, Running> running = new HashMap<>();
    private final Map<Thread, String> aborted = new HashMap<>();

    GuestTasks(Tasks tasks, Reservations reservations) {
        this.reservations = reservations;
        this.tasks = tasks;
    }

    String run(String type, GuestId guest, Caller caller, Work work) throws GuestException {
        return run(type, Long.toString(guest.id()), caller.getName(), work);
    }

    /** Starts a task and returns its UPID. */
    String run(String type, String subject, String user, Work work) throws GuestException {
        Tasks.Stoppable stoppable = log -> perform(new Running(type, subject), user, work, log);
        Tasks.Work plain = stoppable::run;
        try {
            return tasks.run(type, subject, user, STOPPABLE.matcher(type).matches() ? stoppable : plain);
        } catch (IOException e) {
            throw new GuestException(Kind.FAILED, "cannot start the task " + type + ": " + e, e);
        }
    }

    private void perform(Running task, String user, Work work, Consumer<String> log)
            throws GuestException, InterruptedException {
        var thread = Thread.currentThread();
        synchronized (this) {
            running.put(thread, task);
        }
        try {
            inNameOf(new Author(user, task.type()), work, log);
        } catch (InterruptedException e) {
            synchronized (this) {
                if (aborted.containsKey(thread)) {
                    throw new GuestException(Kind.CONFLICT, "aborted by " + aborted.get(thread), e);
                }
            }
            throw reservations.cancellation(e);
        } finally {
            synchronized (this) {
                running.remove(thread);
                aborted.remove(thread);
            }
        }
    }

    /** Performs work on this thread, so that the history and the events name the author. */
    static void inNameOf(Author author, Work work, Consumer<String> log) throws GuestException, InterruptedException {
        try {
            ScopedValue.where(Author.CURRENT, author).call(() -> {
                work.run(log);
                return true;
            });
        } catch (GuestException | InterruptedException | RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException("undeclared exception", e);
        }
    }

    /** Interrupts the tasks of one type and subject. */
    synchronized void abort(String type, String subject, String cause) {
        running.forEach((thread, task) -> {
            if (task.equals(new Running(type, subject))) {
                aborted.put(thread, cause);
                thread.interrupt();
            }
        });
    }

    /** Interrupts all tasks, and gives them a moment to roll back. */
    void close() throws InterruptedException {
        List<Thread> threads;
        synchronized (this) {
            threads = List.copyOf(running.keySet());
        }
        threads.forEach(Thread::interrupt);
        long deadline = System.nanoTime() + CLOSE_TIMEOUT.toNanos();
        for (var thread : threads) {
            thread.join(Duration.ofNanos(deadline - System.nanoTime()));
        }
    }
}

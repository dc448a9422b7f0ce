package org.quorate.clusterfs.service;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntSupplier;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.commit.Acknowledgements;
import org.quorate.clusterfs.commit.Acknowledgements.Pending;
import org.quorate.clusterfs.commit.TemporaryFiles;
import org.quorate.clusterfs.replica.Guarantee;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.clusterfs.wire.OperationCodec;
import org.quorate.group.GroupException;
import org.quorate.group.ProcessGroup;
import org.quorate.group.Urgency;

/**
 * Sends this node's changes and completes their requests. Changes are numbered in sending order, under a lock that is held until the group
 * has accepted the message. While the replica is not synchronized they are held back, because members could order them differently.
 */
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
final class Outbox {
    private static final int MAX_HELD = 10_000;
    private static final long MAX_HELD_BYTES = 64L << 20;

    private final IntSupplier seconds;
    private final BooleanSupplier quorate;
    private final Consumer<String> leftOvers;
    private final Executor replies;
    private final TemporaryFiles temporaryFiles;
    private final ReentrantLock sending = new ReentrantLock();
    private final ArrayDeque<Request> held = new ArrayDeque<>();
    private final Map<Long, Request> pending = new ConcurrentHashMap<>();

    /** Guarded by itself. */
    private final Acknowledgements<Request> acknowledgements = new Acknowledgements<>();

    private long heldBytes;
    private long count;
    private volatile long durableVersion;
    private volatile @Nullable ProcessGroup open;
    private volatile @Nullable Errno refusing;

    /**
     * Creates a closed outbox.
     *
     * @param leftOvers receives the temporary files to be removed
     * @param replies completes the requests whose callers may block
     */
    Outbox(
            IntSupplier seconds,
            BooleanSupplier quorate,
            Consumer<String> leftOvers,
            Executor replies,
            TemporaryFiles temporaryFiles) {
        this.temporaryFiles = temporaryFiles;
        this.seconds = seconds;
        this.quorate = quorate;
        this.leftOvers = leftOvers;
        this.replies = replies;
    }

    /**
     * Sends, holds or refuses a request. May wait for the group until the request's deadline. For a non-blocking caller, another thread
     * waits.
     */
    void submit(Request request) {
        if (!request.isPrompt()) {
            submit(request, true);
        } else if (!submit(request, false)) {
            waitAside(() -> submit(request, true));
        }
    }

    /** Returns false if another thread is sending, and this one may not wait. */
    private boolean submit(Request request, boolean mayWait) {
        try {
            long timeout = mayWait ? request.deadlineNanos() - System.nanoTime() : 0;
            if (!sending.tryLock(timeout, TimeUnit.NANOSECONDS)) {
                if (mayWait) {
                    request.refuse(Errno.EBUSY, "timed out waiting for the send queue");
                }
                return mayWait;
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            request.refuse(Errno.EBUSY, "interrupted before it was sent");
            return true;
        }
        try {
            var group = open;
            var errno = refusing;
            if (errno != null) {
                request.refuse(errno);
            } else if (group != null && held.isEmpty()) {
                if (!send(group, request, mayWait) && open == group) {
                    waitAside(this::sendHeld);
                }
            } else {
                hold(request);
            }
            return true;
        } finally {
            sending.unlock();
        }
    }

    private static void waitAside(Runnable task) {
        Thread.ofVirtual().name("quorate-clusterfs-waiting").start(task);
    }

    private void hold(Request request) {
        if (held.size() >= MAX_HELD || heldBytes + request.bytes() > MAX_HELD_BYTES) {
            request.refuse(Errno.EBUSY, "too many changes are waiting for the group");
            return;
        }
        held.add(request);
        heldBytes += request.bytes();
    }

    /** Sends the rest of a request. Returns false if it is held again, because the group does not accept it now. */
    private boolean send(ProcessGroup group, Request request, boolean mayWait) {
        while (request.hasNext()) {
            var errno = request.hasFailed() ? Errno.EBUSY : send(group, request.next(), request, mayWait);
            boolean later = open != group || errno == Errno.EBUSY && !mayWait;
            if (errno != null && later && refusing == null && !request.hasFailed() && !request.isWithdrawn()) {
                held.addFirst(request);
                heldBytes += request.bytes();
                return false;
            }
            if (errno != null) {
                end(request, request.skipRest(), errno);
                return true;
            }
            request.advance();
        }
        return true;
    }

    private @Nullable Errno send(ProcessGroup group, Operation operation, Request request, boolean mayWait) {
        if (open != group || !request.beginSend()) {
            return Errno.EBUSY;
        }
        long number = ++count;
        boolean answered = Request.isAnswered(operation);
        if (answered) {
            pending.put(number, request);
        }
        // Checked again after the request has become pending. So either a round finds it in pendingRenames, or the
        // checks see
        // that round.
        long deadline = mayWait ? request.deadlineNanos() : System.nanoTime();
        var errno = open != group
                ? Errno.EBUSY
                : trySend(group, checked(operation, request), number, request.urgency(), deadline);
        if (errno != null) {
            request.sendFailed();
        }
        if (errno == null || !answered || pending.remove(number) != null) {
            return errno;
        }
        return null; // endPending has already failed this message
    }

    private Operation checked(Operation operation, Request request) {
        if (operation instanceof Operation.Make(Change.Rename rename)) {
            var checked = temporaryFiles.checked(rename);
            request.contentLost(!checked.equals(rename));
            return new Operation.Make(checked);
        }
        return operation;
    }

    /** Returns the temporary files whose rename is sent and not yet applied. */
    Collection<String> pendingRenames() {
        return pending.values().stream()
                .flatMap(request -> request.renamedTemporary().stream())
                .toList();
    }

    private @Nullable Errno trySend(
            ProcessGroup group, Operation operation, long number, Urgency urgency, long deadlineNanos) {
        try {
            var timeout = Duration.ofNanos(Math.max(deadlineNanos - System.nanoTime(), 0));
            var message = OperationCodec.encode(operation, seconds.getAsInt(), number);
            group.send(urgency, timeout, message);
            return null;
        } catch (GroupException e) {
            if (e.reason() == GroupException.Cause.LEFT) {
                open = null; // the host is notified too
            }
            return e.reason() == GroupException.Cause.TOO_LARGE ? Errno.EFBIG : Errno.EBUSY;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Errno.EBUSY;
        }
    }

    /** Fails this many messages of a request. */
    private void end(Request request, int messages, Errno errno) {
        if (request.notMade(messages, errno)) {
            request.complete();
            var leftOver = request.leftOver();
            if (leftOver != null) {
                leftOvers.accept(leftOver);
            }
        }
    }

    /** Sends a change without a request. */
    void sendUnasked(Operation operation, Duration timeout) {
        sending.lock();
        try {
            var group = open;
            if (group != null) {
                trySend(group, operation, ++count, Urgency.USUAL, System.nanoTime() + timeout.toNanos());
            }
        } finally {
            sending.unlock();
        }
    }

    /** Allows sending and acknowledging. Call {@link #sendHeld} next. */
    void open(ProcessGroup group) {
        open = group;
    }

    /** Stops sending and acknowledging. */
    void close() {
        open = null;
    }

    /** Sends the held requests. New requests queue behind them. */
    void sendHeld() {
        sending.lock();
        try {
            for (var group = open; group != null && !held.isEmpty(); group = open) {
                var request = held.remove();
                heldBytes -= request.bytes();
                if (!quorate.getAsBoolean()) {
                    request.refuse(Errno.EACCES, Errors.NO_QUORUM);
                    end(request, request.skipRest(), Errno.EACCES);
                } else if (request.isFresh() && request.future().isDone()) {
                    continue; // it has timed out before any of it was sent
                } else if (!send(group, request, true)) {
                    return;
                }
            }
        } finally {
            sending.unlock();
        }
    }

    /** Fails a message that was delivered and not applied. */
    void dropped(long number, Errno errno) {
        var request = pending.remove(number);
        if (request != null) {
            end(request, 1, errno);
        }
    }

    /** Returns whether the caller that waits for this message, if any, is non-blocking. */
    boolean isPrompt(long number) {
        var request = pending.get(number);
        return request == null || request.isPrompt();
    }

    /** Removes and returns the request of a delivered message; null if there is none. */
    @Nullable
    Request delivered(long number) {
        return pending.remove(number);
    }

    /** Begins to wait until the guarantee of a change holds. */
    void awaitAcknowledgement(ProcessGroup group, Request request, long version, Guarantee guarantee) {
        Pending<Request> applied;
        synchronized (acknowledgements) {
            acknowledgements.forget(earlier -> earlier.future().isDone());
            applied = acknowledgements.applied(request, version, guarantee);
        }
        group.whenHeldByAll(() -> received(applied));
    }

    /** Returns the tree before the oldest change that is applied and not acknowledged, or null. */
    @Nullable
    Tree beforeUnacknowledged() {
        Optional<Request> oldest;
        synchronized (acknowledgements) {
            oldest = acknowledgements.oldest();
        }
        return oldest.map(Request::before).orElse(null);
    }

    private void received(Pending<Request> applied) {
        synchronized (acknowledgements) {
            acknowledgements.received(applied);
        }
        decide(applied.request().isPrompt());
    }

    /** See {@link Acknowledgements#membersChanged}. */
    void membersChanged() {
        synchronized (acknowledgements) {
            acknowledgements.membersChanged();
        }
    }

    /** Sets the version up to which changes may be acknowledged. It counts from the next {@link #decide}. */
    void durableUpTo(long version) {
        durableVersion = version;
    }

    long durableVersion() {
        return durableVersion;
    }

    /**
     * Ends the requests that are durable and received by all. While the outbox is closed, it is not known whose copy wins, and they wait.
     *
     * @param onRing whether this may be the ring thread
     */
    void decide(boolean onRing) {
        if (open == null) {
            return;
        }
        Acknowledgements.Decision<Request> decision;
        synchronized (acknowledgements) {
            decision = acknowledgements.decide(quorate.getAsBoolean(), durableVersion);
        }
        decision.acknowledged().forEach(request -> reply(request, onRing, request::complete));
        decision.inquorate()
                .forEach(request -> reply(request, onRing, () -> request.refuse(Errno.EBUSY, "quorum is lost")));
    }

    private void reply(Request request, boolean onRing, Runnable reply) {
        if (onRing && !request.isPrompt()) {
            replies.execute(reply);
        } else {
            reply.run();
        }
    }

    /** Fails the changes that are applied and not acknowledged: another copy has won, or this node has left the group. */
    void failUnacknowledged(Errno errno) {
        List<Request> lost;
        synchronized (acknowledgements) {
            lost = acknowledgements.abandon();
        }
        lost.forEach(request -> request.refuse(errno));
    }

    /** Fails everything that was sent, because the node has left the group. */
    void endPending(Errno errno) {
        failUnacknowledged(errno);
        for (var number : List.copyOf(pending.keySet())) {
            var request = pending.remove(number);
            if (request != null) {
                end(request, 1, errno);
            }
        }
    }

    /** Ends {@link #refuseAll}: changes are held until the outbox is opened. */
    void acceptAgain() {
        refusing = null;
    }

    /** Refuses all waiting and future requests. */
    void refuseAll(Errno errno) {
        refusing = errno;
        open = null;
        endPending(errno);
        List<Request> waiting;
        sending.lock();
        try {
            waiting = new ArrayList<>(held);
            held.clear();
            heldBytes = 0;
        } finally {
            sending.unlock();
        }
        waiting.forEach(request -> request.refuse(errno));
    }
}

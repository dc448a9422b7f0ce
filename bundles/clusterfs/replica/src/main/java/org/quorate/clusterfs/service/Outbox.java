package org.quorate.clusterfs.service;

import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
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
import org.quorate.clusterfs.replica.Sharing;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.clusterfs.wire.OperationCodec;
import org.quorate.group.GroupException;
import org.quorate.group.ProcessGroup;
import org.quorate.group.Urgency;

/**
 * Sends changes of this node, numbered in the order in which they go out: the count rises under a lock that is held
 * until the group has taken the message. While the replica is not synced, changes are held back, since what a member
 * sends then can come at another place in the order elsewhere.
 */
final class Outbox {
    private static final int MAX_HELD = 10_000;
    private static final long MAX_HELD_BYTES = 64L << 20;

    private final IntSupplier seconds;
    private final BooleanSupplier quorate;
    private final Consumer<String> leftOvers;
    private final Executor telling;
    private final ReentrantLock sending = new ReentrantLock();
    private final ArrayDeque<Request> held = new ArrayDeque<>();
    private final Map<Long, Request> pending = new ConcurrentHashMap<>();

    /** Guarded by itself. */
    private final Sharing<Request> sharing = new Sharing<>();

    private long heldBytes;
    private long count;
    private volatile @Nullable ProcessGroup open;
    private volatile @Nullable Errno refusing;

    /**
     * Nothing is open yet.
     *
     * @param leftOvers told of temporary files to be removed
     * @param telling calls who has promised nothing
     */
    Outbox(IntSupplier seconds, BooleanSupplier quorate, Consumer<String> leftOvers, Executor telling) {
        this.seconds = seconds;
        this.quorate = quorate;
        this.leftOvers = leftOvers;
        this.telling = telling;
    }

    /**
     * Sends at once, or holds, or refuses. May wait for the group, at most until the request's deadline; but who has promised to be
     * prompt serves others, and does not wait: another thread does.
     */
    void submit(Request request) {
        var group = open;
        if (!request.isPrompt()) {
            submit(request, true);
        } else if (group == null) {
            submitAtOnce(request);
        } else {
            group.promptly(() -> submitAtOnce(request));
        }
    }

    private void submitAtOnce(Request request) {
        if (!submit(request, false)) {
            waitAside(() -> submit(request, true));
        }
    }

    /** Answers false if others are sending, and it may not wait for them. */
    private boolean submit(Request request, boolean mayWait) {
        try {
            long patience = mayWait ? request.deadlineNanos() - System.nanoTime() : 0;
            if (!sending.tryLock(patience, TimeUnit.NANOSECONDS)) {
                if (mayWait) {
                    request.refuse(Errno.EBUSY, "no room to send in time");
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
            request.refuse(Errno.EBUSY, "too many changes wait for the group");
            return;
        }
        held.add(request);
        heldBytes += request.bytes();
    }

    /** Sends what is left of a request; false if the rest is held again, because the group does not take it now. */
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
        var errno = trySend(
                group, operation, number, request.urgency(), mayWait ? request.deadlineNanos() : System.nanoTime());
        if (errno != null) {
            request.sendFailed();
        }
        if (errno == null || !answered || pending.remove(number) != null) {
            return errno;
        }
        return null; // whoever ended all pending requests has answered this message
    }

    private @Nullable Errno trySend(
            ProcessGroup group, Operation operation, long number, Urgency urgency, long deadlineNanos) {
        try {
            var patience = Duration.ofNanos(Math.max(deadlineNanos - System.nanoTime(), 0));
            var message = OperationCodec.encode(operation, seconds.getAsInt(), number);
            group.send(urgency, patience, message);
            return null;
        } catch (GroupException e) {
            if (e.reason() == GroupException.Cause.LEFT) {
                open = null; // the host hears of it, too
            }
            return e.reason() == GroupException.Cause.TOO_LARGE ? Errno.EFBIG : Errno.EBUSY;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Errno.EBUSY;
        }
    }

    /** So many messages of a request have no other answer. */
    private void end(Request request, int messages, Errno errno) {
        if (request.notMade(messages, errno)) {
            request.complete();
            var leftOver = request.leftOver();
            if (leftOver != null) {
                leftOvers.accept(leftOver);
            }
        }
    }

    /** Sends a change that nobody waits for. */
    void sendUnasked(Operation operation, Duration patience) {
        sending.lock();
        try {
            var group = open;
            if (group != null) {
                trySend(group, operation, ++count, Urgency.USUAL, System.nanoTime() + patience.toNanos());
            }
        } finally {
            sending.unlock();
        }
    }

    /** The replica is synced: what was held may go, by a call of {@link #sendHeld}. */
    void open(ProcessGroup group) {
        open = group;
    }

    /** The replica is not synced any more, or with too few others: nothing is sent or acknowledged. */
    void close() {
        open = null;
    }

    /** Sends what was held. Until that is done, new requests line up behind it. */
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
                    continue; // its time is over, and nothing of it was sent
                } else if (!send(group, request, true)) {
                    return;
                }
            }
        } finally {
            sending.unlock();
        }
    }

    /** The message with that count was delivered and not made. */
    void dropped(long number, Errno errno) {
        var request = pending.remove(number);
        if (request != null) {
            end(request, 1, errno);
        }
    }

    /** Whether who waits for the message with that count, if anybody does, promises to be prompt. */
    boolean isPrompt(long number) {
        var request = pending.get(number);
        return request == null || request.isPrompt();
    }

    /** The request whose message with that count was delivered; null if nobody waits for it. */
    @Nullable
    Request delivered(long number) {
        return pending.remove(number);
    }

    /**
     * What was promised must outlive this node: before it is answered, the other members have it, too. It takes a rotation of
     * the token, while the store commits. A node that has lost the others without knowing it finds out here.
     */
    void awaitHolders(ProcessGroup group, Request request) {
        synchronized (sharing) {
            sharing.made(request);
        }
        request.awaitOneMore();
        group.whenHeldByAll(() -> shared(request));
    }

    /** Returns the tree before the oldest change that the other members are not known to have, or null. */
    @Nullable
    Tree beforeUnshared() {
        Optional<Request> oldest;
        synchronized (sharing) {
            oldest = sharing.oldest();
        }
        return oldest.map(Request::before).orElse(null);
    }

    /** All members of the ring have it. After a change of the ring it still has to be seen whose tree counts. */
    private void shared(Request request) {
        synchronized (sharing) {
            sharing.received(request);
        }
        if (open != null) {
            decide(request.isPrompt());
        }
    }

    /**
     * The tree of this node is that of all, and with it what was made in it.
     *
     * @param onRing whether this may be the thread of the ring
     */
    void decide(boolean onRing) {
        List<Request> shared;
        synchronized (sharing) {
            shared = sharing.shared();
        }
        for (var request : shared) {
            if (onRing && !request.isPrompt()) {
                telling.execute(() -> decide(request));
            } else {
                decide(request);
            }
        }
    }

    private void decide(Request request) {
        if (!quorate.getAsBoolean()) {
            request.refuse(Errno.EBUSY, "quorum is lost");
        }
        request.confirm();
    }

    /** Nobody will know of what was made here whether others have it: their tree counts, or this node is out of the group. */
    void endUnshared(Errno errno) {
        List<Request> lost;
        synchronized (sharing) {
            lost = sharing.lost();
        }
        lost.forEach(request -> request.refuse(errno));
    }

    /** The group is lost, and with it the answers to what was sent. */
    void endPending(Errno errno) {
        endUnshared(errno);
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

    /** Refuses everything from now on, and what waits. */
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

package org.quorate.clusterfs.service;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replica.Guarantee;
import org.quorate.clusterfs.tree.Applied;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Paths;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.group.Urgency;
import org.quorate.tree.Author;
import org.quorate.tree.Prompt;

/**
 * What one caller asked for: one message, or several that are sent together. Thread safe.
 *
 * <p>It is answered when all its messages are delivered here or could not be sent. The first error counts.
 */
@SuppressWarnings("deprecation") // scheduling hints are deprecated for plugins only
final class Request {
    private static final System.Logger LOG = System.getLogger(Request.class.getName());

    private final String what;
    private final List<Operation> operations;
    private final @Nullable String temporary;
    private final CompletableFuture<Long> future = new CompletableFuture<>();
    private final long deadlineNanos;
    private final Optional<Author> author = Author.current();
    private final boolean prompt = Prompt.isPromised();
    private @Nullable ReplicaMetrics metrics;
    private long beganNanos;
    private int sent;
    private int unanswered;
    private boolean temporaryExists;
    private long version;
    private @Nullable Tree before;
    private @Nullable Errno error;
    private Consumer<Applied> onDelivery = _ -> {};

    /** Messages that can change the target and that the group may have accepted. */
    private int exposed;

    /** Whether {@link #error} is a decision of all members that changed nothing. */
    private boolean rejected;

    private boolean contentLost;

    /** Whether the caller was told that the change will never be applied. */
    private boolean withdrawn;

    /**
     * One request, of whoever is bound as author to the calling thread.
     *
     * @param what for messages: the operation and its path
     * @param temporary a file that the messages make and the last of them moves away
     */
    Request(String what, List<Operation> operations, @Nullable String temporary, long deadlineNanos) {
        this.what = what;
        this.operations = operations;
        this.temporary = temporary;
        this.deadlineNanos = deadlineNanos;
        this.unanswered = (int) operations.stream().filter(Request::isAnswered).count();
    }

    /** Sets a non-blocking receiver for each delivered message, also after the deadline. Call it before the request is submitted. */
    Request onDelivery(Consumer<Applied> receiver) {
        onDelivery = receiver;
        return this;
    }

    /** Records the delivery time and the result. Call it before the request is submitted. */
    void measure(ReplicaMetrics recorder, long nowNanos) {
        metrics = recorder;
        beganNanos = nowNanos;
    }

    /** Whether an operation has a result of its own. */
    static boolean isAnswered(Operation operation) {
        return operation instanceof Operation.Make;
    }

    // ---- what is sent, guarded by the lock of the sender

    boolean isFresh() {
        return sent == 0;
    }

    boolean hasNext() {
        return sent < operations.size();
    }

    /** Of the next message. */
    Urgency urgency() {
        return !isImmediate() && sent == operations.size() - 1 ? Urgency.AWAITED : Urgency.LATER;
    }

    Operation next() {
        return operations.get(sent);
    }

    /** Returns whether the next message may be sent. From then on, a failure has an unknown outcome. */
    synchronized boolean beginSend() {
        if (!withdrawn && changesTarget()) {
            exposed++;
        }
        return !withdrawn;
    }

    synchronized boolean isWithdrawn() {
        return withdrawn;
    }

    /** Notes that the group has not accepted the message of {@link #beginSend}. */
    synchronized void sendFailed() {
        if (changesTarget()) {
            exposed--;
        }
    }

    /** Of a replacement, only the final rename does. */
    private boolean changesTarget() {
        return temporary == null ? isAnswered(next()) : sent == operations.size() - 1;
    }

    void advance() {
        sent++;
    }

    /** Gives up the rest; the number of answers that will not come. */
    int skipRest() {
        int rest = 0;
        for (; hasNext(); advance()) {
            rest += isAnswered(next()) ? 1 : 0;
        }
        return rest;
    }

    private boolean isImmediate() {
        return operations.getLast() instanceof Operation.Make(var change) && Guarantee.isImmediate(change);
    }

    /** Returns the temporary file that the request renames, if any. */
    Optional<String> renamedTemporary() {
        return operations.getLast() instanceof Operation.Make(Change.Rename(var from, var _)) && Paths.isTemporary(from)
                ? Optional.of(from)
                : Optional.empty();
    }

    /** Notes whether the temporary file is deleted instead of renamed. */
    synchronized void contentLost(boolean lost) {
        contentLost = lost;
    }

    CompletableFuture<Long> future() {
        return future;
    }

    Optional<Author> author() {
        return author;
    }

    /** Whether who waits for it may be told on the thread of the ring. */
    boolean isPrompt() {
        return prompt;
    }

    long deadlineNanos() {
        return deadlineNanos;
    }

    /** Bytes of content that wait with it. */
    long bytes() {
        long bytes = 0;
        for (var operation : operations) {
            if (operation instanceof Operation.Make(Change.Write write)) {
                bytes += write.data().length;
            }
        }
        return bytes;
    }

    // ---- what is answered

    synchronized boolean hasFailed() {
        return error != null;
    }

    /** One message was delivered; true if it was the last that was missing. */
    synchronized boolean made(Applied applied) {
        before = before == null ? applied.before() : before;
        if (applied.error() == null) {
            version = applied.after().version();
            for (var entry : applied.put()) {
                temporaryExists |= entry.path().equals(temporary);
            }
        }
        if (error == null && applied.error() != null) {
            rejected = !applied.isChange();
        }
        onDelivery.accept(applied);
        if (metrics != null && unanswered == 1) {
            metrics.delivered(System.nanoTime() - beganNanos);
        }
        return answered(1, applied.error());
    }

    /** So many messages will not be made; true if they were all that was missing. */
    synchronized boolean notMade(int messages, Errno errno) {
        return answered(messages, errno);
    }

    private boolean answered(int messages, @Nullable Errno errno) {
        if (error == null) {
            error = errno;
        }
        unanswered -= messages;
        return unanswered == 0;
    }

    /** Returns the tree to which the first message was applied, or null if none has been delivered. */
    synchronized @Nullable Tree before() {
        return before;
    }

    /** The temporary file that is left over, or null. */
    synchronized @Nullable String leftOver() {
        return error != null && temporaryExists ? temporary : null;
    }

    /** Tells the caller the answer. */
    void complete() {
        Errno result;
        boolean lost;
        synchronized (this) {
            result = error;
            lost = contentLost;
            rejected |= lost;
        }
        if (lost) {
            LOG.log(Level.WARNING, "clusterfs: {0} was refused, and the file removed: {1}", what, Errors.CONTENT_LOST);
            refuse(Errno.EIO, Errors.CONTENT_LOST);
        } else if (result == null) {
            if (future.complete(version) && metrics != null) {
                metrics.ended(ReplicaMetrics.Result.OK);
            }
        } else {
            refuse(result);
        }
    }

    /** Tells the caller that it is refused, unless there is an answer already. */
    void refuse(Errno errno) {
        if (!future.isDone()) {
            refuse(errno, Errors.reason(errno));
        }
    }

    void refuse(Errno errno, String reason) {
        if (future.isDone()) {
            return;
        }
        boolean unknown;
        synchronized (this) {
            unknown = exposed > 0 && !rejected;
            withdrawn |= exposed == 0;
        }
        var failure = unknown ? Errors.outcomeUnknown(errno, what, reason) : Errors.of(errno, what, reason);
        if (future.completeExceptionally(failure) && metrics != null) {
            metrics.ended(ReplicaMetrics.Result.of(errno, reason));
        }
    }
}

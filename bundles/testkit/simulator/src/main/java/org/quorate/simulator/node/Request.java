package org.quorate.simulator.node;

import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.replica.Guarantee;
import org.quorate.clusterfs.replica.ReplicaEffect;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;

/** A change that somebody on a node asks for, and what he is told. */
public final class Request {
    private final Change change;
    private final int number;
    private final int after;
    private final long askedNanos;
    private final long deadlineNanos;
    private boolean answered;
    private @Nullable Errno error;
    private Optional<Errno> failure = Optional.empty();
    private long version;
    private boolean inOrder;
    private Consumer<Boolean> ended = _ -> {};

    /** The tree that the change was applied to; null before that. */
    private @Nullable Tree before;

    private boolean confirmedMajority;
    private Guarantee guarantee = Guarantee.APPLIED;

    /**
     * Asked for now.
     *
     * @param number of the write, for those that are checked; else -1
     * @param after number of the checked write that was acknowledged last, or -1
     * @param askedNanos by the clock of the node, as the deadline
     */
    Request(Change change, int number, int after, long askedNanos, long deadlineNanos) {
        this.change = change;
        this.number = number;
        this.after = after;
        this.askedNanos = askedNanos;
        this.deadlineNanos = deadlineNanos;
    }

    /** What it is. */
    public Change change() {
        return change;
    }

    /** Of the write, or -1. */
    public int number() {
        return number;
    }

    /** Of the checked write that was acknowledged last when this was asked for, or -1. */
    public int after() {
        return after;
    }

    /** Whether the tree in which it was made had that write. */
    public boolean isInOrder() {
        return inOrder;
    }

    /** When it was asked for, by the node's clock. */
    public long askedNanos() {
        return askedNanos;
    }

    /** Returns whether the applied change survives a loss of power once it is acknowledged. */
    public boolean isForced() {
        return guarantee == Guarantee.STORED;
    }

    /** Whether nobody waits any more. */
    boolean isOver(long nanos) {
        return answered || nanos > deadlineNanos;
    }

    /** The tree's version that it made. */
    public long version() {
        return version;
    }

    /** Calls back once, with whether the request succeeded. */
    void whenEnded(Consumer<Boolean> callback) {
        ended = callback;
    }

    /** Returns why the request has failed; empty after a success. */
    Optional<Errno> failure() {
        return failure;
    }

    @Nullable
    Tree before() {
        return before;
    }

    /** Returns whether the change was applied by a majority that raises the version for its ring. */
    public boolean hasConfirmedMajority() {
        return confirmedMajority;
    }

    void made(ReplicaEffect.Made made, boolean confirmedMajority) {
        var applied = made.applied();
        guarantee = made.guarantee();
        this.confirmedMajority = confirmedMajority;
        before = applied.before();
        error = made.change().getClass() == change.getClass() ? applied.error() : Errno.EIO; // deleted, not renamed
        version = applied.after().version();
        inOrder = after < 0 || applied.before().find(Client.path(after)) != null;
    }

    /** Its answer, the first one counts. Answers whether that is a success in time. */
    boolean answer(@Nullable Errno errno, long nanos) {
        boolean late = isOver(nanos);
        boolean success = !late && errno == null && error == null;
        if (!answered) {
            answered = true;
            failure = Optional.ofNullable(late ? Errno.EBUSY : errno == null ? error : errno);
            ended.accept(success);
        }
        return success;
    }
}

package org.quorate.conditions.election;

import java.util.Collection;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/**
 * One process's part in the election. Not thread safe.
 *
 * <p>A poll synchronizes with the cluster and then reads the latest term. If a poll still finds the node's own term, it began before any
 * later term was acknowledged. A lease that counts from the start of that poll therefore ends before the successor's wait, which counts
 * from that acknowledgement. The list of candidates only decides who claims a term; a wrong list cannot cause two leaders.
 */
public final class Election {
    /** What the host must write. It finishes the write before the next poll. */
    public sealed interface Step {
        /** Nothing is to be written. */
        record None() implements Step {}

        /**
         * Create a term, and call {@link Election#claimed} if that is acknowledged.
         *
         * @param vacant whether no earlier leader can be active
         */
        record Claim(long number, boolean vacant) implements Step {}

        /** Mark a term as released. */
        record Release(long number) implements Step {}
    }

    private record Owned(long number, long token, long notBeforeNanos) {}

    private final int self;
    private final Timing timing;

    private boolean wanted;
    private @Nullable Owned owned;
    private OptionalLong leaseStartNanos = OptionalLong.empty();
    private OptionalLong lastPollNanos = OptionalLong.empty();

    /** Creates the state of a process that has just started and owns no term. */
    public Election(int self, Timing timing) {
        this.self = self;
        this.timing = timing;
    }

    /** Sets whether this node has a singleton to run. */
    public void want(boolean wanted) {
        this.wanted = wanted;
    }

    /**
     * Processes a successful poll.
     *
     * @param startNanos a time before the synchronization was sent
     * @param latest the term with the highest number, read after the synchronization
     * @param candidates the nodes for which {@link #isCandidate} holds, as far as this node knows
     * @param idle whether all singletons of this node have stopped
     */
    public Step polled(long startNanos, Optional<Term> latest, Collection<Integer> candidates, boolean idle) {
        lastPollNanos = OptionalLong.of(startNanos);
        var own = owned;
        if (own != null && latest.equals(Optional.of(new Term(own.number, self, false)))) {
            return renewOrRelease(own, startNanos, idle);
        }
        drop();
        if (!wanted || !idle || !isNext(latest, candidates)) {
            return new Step.None();
        }
        return latest.map(term -> new Step.Claim(term.number() + 1, term.released()))
                .orElseGet(() -> new Step.Claim(1, true));
    }

    private Step renewOrRelease(Owned own, long startNanos, boolean idle) {
        if (wanted || !idle) {
            leaseStartNanos = OptionalLong.of(startNanos);
            return new Step.None();
        }
        drop();
        // Before the wait is over, the predecessor may still be active.
        return startNanos - own.notBeforeNanos >= 0 ? new Step.Release(own.number) : new Step.None();
    }

    /** A node that finds a term of its earlier process replaces it; otherwise the lowest candidate replaces an absent owner. */
    private boolean isNext(Optional<Term> latest, Collection<Integer> candidates) {
        var owner = latest.filter(term -> !term.released()).map(Term::owner).filter(candidates::contains);
        return owner.or(() -> candidates.stream().min(Integer::compareUnsigned)).equals(Optional.of(self));
    }

    /**
     * Processes the acknowledgement of a claim. The term counts only after the next poll has found it to be the latest.
     *
     * @param token the version of the cluster file system that created the term
     */
    public void claimed(Step.Claim claim, long token, long nowNanos) {
        drop();
        owned = new Owned(
                claim.number(),
                token,
                nowNanos + (claim.vacant() ? 0 : timing.takeover().toNanos()));
    }

    private void drop() {
        owned = null;
        leaseStartNanos = OptionalLong.empty();
    }

    /** Returns the fencing token if singletons may be active now. */
    public OptionalLong leadership(long nowNanos) {
        var own = owned;
        return own != null
                        && wanted
                        && nowNanos - own.notBeforeNanos >= 0
                        && isWithin(leaseStartNanos, timing.lease().toNanos(), nowNanos)
                ? OptionalLong.of(own.token)
                : OptionalLong.empty();
    }

    /** Returns whether the node is to announce itself. An owner remains a candidate until it has released its term. */
    public boolean isCandidate(long nowNanos) {
        return needsPolls() && isWithin(lastPollNanos, timing.candidacy().toNanos(), nowNanos);
    }

    /** Returns whether the host must go on polling. */
    public boolean needsPolls() {
        return wanted || owned != null;
    }

    private static boolean isWithin(OptionalLong startNanos, long durationNanos, long nowNanos) {
        return startNanos.isPresent() && nowNanos - startNanos.getAsLong() < durationNanos;
    }
}

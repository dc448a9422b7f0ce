package org.quorate.clusterfs.commit;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.quorate.clusterfs.replica.Guarantee;
import org.quorate.clusterfs.replica.Replica;

/**
 * Decides when this node acknowledges a change that it has applied. All ring members must have received it, and the node must still be
 * quorate. A change that is to be {@linkplain Guarantee#STORED stored} must also be {@linkplain Replica#durableVersion durable}.
 *
 * @param <R> a request
 */
public final class Acknowledgements<R> {
    private final ArrayDeque<Pending<R>> stored = new ArrayDeque<>();

    /** The requests that wait for no disk, not even behind those that do. */
    private final ArrayDeque<Pending<R>> unstored = new ArrayDeque<>();

    private long count;

    /** A request that is applied and not yet acknowledged. */
    public static final class Pending<R> {
        private final R request;
        private final long version;
        private final long serial;
        private boolean received;

        private Pending(R request, long version, long serial) {
            this.serial = serial;
            this.request = request;
            this.version = version;
        }

        public R request() {
            return request;
        }
    }

    /** The requests to acknowledge, and those that fail because quorum is lost. */
    public record Decision<R>(List<R> acknowledged, List<R> inquorate) {}

    /** Begins to track a request, after which the copy has this version. */
    public Pending<R> applied(R request, long version, Guarantee guarantee) {
        assert guarantee != Guarantee.APPLIED : "such a request waits for nothing";
        var pending = new Pending<>(request, version, ++count);
        (guarantee == Guarantee.STORED ? stored : unstored).add(pending);
        return pending;
    }

    /** Notes that all ring members have received the change. It counts from the next {@link #decide}. */
    public void received(Pending<R> pending) {
        pending.received = true;
    }

    /** Lets all pending requests wait for the disks, because a member that has left may not have received their changes. */
    public void membersChanged() {
        var all = Stream.concat(stored.stream(), unstored.stream())
                .sorted(Comparator.comparingLong(pending -> pending.serial))
                .toList();
        unstored.clear();
        stored.clear();
        stored.addAll(all);
    }

    /** Settles the received changes. Call it only while the local copy is known to be the group's. */
    public Decision<R> decide(boolean quorate, long durableVersion) {
        var decision = new Decision<R>(new ArrayList<>(), new ArrayList<>());
        var settled = quorate ? decision.acknowledged : decision.inquorate;
        settle(stored, quorate ? durableVersion : Long.MAX_VALUE, settled);
        settle(unstored, Long.MAX_VALUE, settled);
        return decision;
    }

    private void settle(ArrayDeque<Pending<R>> queue, long maxVersion, List<R> settled) {
        for (var next = queue.peek();
                next != null && next.received && next.version <= maxVersion;
                next = queue.peek()) {
            settled.add(queue.remove().request);
        }
    }

    /** Forgets the oldest requests that have failed otherwise, so that a stalled quorum does not accumulate them. */
    public void forget(Predicate<R> failed) {
        for (var queue : List.of(stored, unstored)) {
            while (!queue.isEmpty() && failed.test(queue.element().request)) {
                queue.remove();
            }
        }
    }

    /** Returns the oldest request that is not acknowledged. */
    public Optional<R> oldest() {
        return Stream.concat(stored.stream().limit(1), unstored.stream().limit(1))
                .min(Comparator.comparingLong(pending -> pending.serial))
                .map(Pending::request);
    }

    /** Returns all requests, which can never be acknowledged: another copy has won, or the node has left the group. */
    public List<R> abandon() {
        var abandoned = Stream.concat(stored.stream(), unstored.stream())
                .map(Pending::request)
                .toList();
        stored.clear();
        unstored.clear();
        return abandoned;
    }
}

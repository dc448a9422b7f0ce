package org.quorate.quorum.qdisk;

import java.util.List;
import java.util.Optional;
import org.osgi.annotation.versioning.ProviderType;

/** Reports the quorum disk as this node last read it. An optional service; thread safe and non-blocking. */
@ProviderType
public interface QuorumDisk {
    /**
     * The disk and its vote.
     *
     * @param voting whether the vote counts on this node
     * @param holder the names of the nodes whose partition has the vote; empty if none is known
     * @param state the reason as a keyword, such as {@code complete}, {@code won} or {@code no-access}
     * @param remedy the next step, if waiting does not restore the vote
     * @param refused why this disk stays in use, although {@code corosync.conf} names another
     */
    record Status(
            String device,
            boolean voting,
            List<String> holder,
            String state,
            String reason,
            Optional<String> remedy,
            Optional<String> refused,
            List<Slot> slots) {
        /** Copies the lists. */
        public Status {
            holder = List.copyOf(holder);
            slots = List.copyOf(slots);
        }
    }

    /**
     * The heartbeat of one node.
     *
     * @param state {@code alive}, {@code candidate}, {@code holder}, {@code silent}, {@code stopped}, {@code unused} or
     *     {@code unknown}
     * @param verified whether the node is known to use the same disk
     * @param silentMillis for how long the heartbeat has not changed
     * @param heuristics {@code off}, {@code pending}, {@code pass} or {@code fail}; empty without a current heartbeat
     * @param partition the names of the members that the node reports; empty without a current heartbeat
     * @param problem why the node cannot use the disk, if it is another member
     */
    record Slot(
            int number,
            int nodeId,
            String node,
            String state,
            boolean verified,
            long silentMillis,
            Optional<String> heuristics,
            List<String> partition,
            Optional<String> problem) {
        /** Copies the list. */
        public Slot {
            partition = List.copyOf(partition);
        }
    }

    /** Returns the state, or empty if this node uses no quorum disk. */
    Optional<Status> disk();
}

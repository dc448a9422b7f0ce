package org.quorate.spi.quorum;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.osgi.annotation.versioning.ConsumerType;
import org.quorate.quorum.QuorumExplanation.Proof;

/**
 * Describes the quorum device that supplies {@link DeviceVotes}. Register it as a whiteboard service. {@code pvecm
 * status}, {@code pvecm explain}, {@code pvecm expected} and the health checks show the report; the vote tally does not
 * depend on it.
 */
@ConsumerType
@FunctionalInterface
public interface QuorumDevice {
    /**
     * The state of a device as this node last observed it.
     *
     * @param kind the kind of device as it reads in a sentence after "the", such as "quorum disk" or "QDevice"
     * @param name the path or address of the device
     * @param proof the last evidence that the device works, if any
     * @param reason why the device votes for this partition or not, in one line, such as "its vote is held by node 2"
     * @param otherPartition present while the device votes for another partition; holds the ids of the nodes known to
     *     be in that partition, which is an empty set if the device does not name them
     * @param remedies steps that would restore the vote, one line each; empty while the device votes for this partition
     */
    record Report(
            String kind,
            String name,
            Optional<Proof> proof,
            String reason,
            Optional<Set<Integer>> otherPartition,
            List<String> remedies) {
        /** Copies the collections. */
        public Report {
            otherPartition = otherPartition.map(Set::copyOf);
            remedies = List.copyOf(remedies);
        }
    }

    /**
     * Returns the current state, or empty if {@code quorum.device} does not select this device. Must be thread safe and
     * must not block.
     */
    Optional<Report> report();

    /** Returns what {@code corosync-qdevice-tool -s} prints for this device; empty by default, and if it is not configured. Must not block. */
    default Optional<String> toolStatus(boolean verbose) {
        return Optional.empty();
    }
}

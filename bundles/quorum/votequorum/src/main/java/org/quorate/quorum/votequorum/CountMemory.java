package org.quorate.quorum.votequorum;

import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.quorate.quorum.QuorumExplanation.Proof;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;

/** Remembers who was counted when, whoever counts. Needs no other service, as counts are told while others start. */
@Component(service = {CountMemory.class, QuorumListener.class})
public final class CountMemory implements QuorumListener {
    private final Map<Integer, Proof> lastCounted = new HashMap<>();
    private Instant counted = Instant.EPOCH;
    private Optional<Change> change = Optional.empty();
    private @Nullable QuorumStatus status;

    /** The quorum came or went. */
    record Change(Instant time, RingId ring) {}

    /**
     * What is known at one moment.
     *
     * @param proofs that nodes are there, or were: their votes
     * @param change the last one; absent if there was none
     */
    record Known(QuorumStatus status, Map<Integer, Proof> proofs, Optional<Change> change) {}

    @Override
    public synchronized void quorumChanged(QuorumStatus next) {
        var before = status;
        var now = Instant.now();
        if (before != null) {
            prove(before, now, lastCounted);
            change = before.quorate() == next.quorate() ? change : Optional.of(new Change(now, next.ring()));
        }
        status = next;
        counted = now;
    }

    private static void prove(QuorumStatus status, Instant time, Map<Integer, Proof> proofs) {
        var proof = new Proof(time, "its vote in ring " + status.ring());
        status.nodes().forEach(node -> proofs.put(node.nodeId(), proof));
    }

    /** Absent before the first count. */
    synchronized Optional<Known> known() {
        var present = status;
        if (present == null) {
            return Optional.empty();
        }
        var proofs = new HashMap<>(lastCounted);
        prove(present, counted, proofs);
        return Optional.of(new Known(present, proofs, change));
    }
}

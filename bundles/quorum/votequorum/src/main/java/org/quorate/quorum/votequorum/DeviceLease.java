package org.quorate.quorum.votequorum;

import java.time.Duration;
import java.util.EnumSet;
import java.util.Optional;
import java.util.OptionalLong;
import org.quorate.quorum.QuorumStatus;
import org.quorate.spi.engine.EngineContext;

/** The deadline of a device vote that is valid for a limited time. The ring thread changes it; any thread may read it. */
final class DeviceLease {
    private volatile OptionalLong deadline = OptionalLong.empty();

    private long generation;

    /** Replaces the deadline, and runs a task when it has passed. An empty deadline never expires. */
    void grant(OptionalLong nanos, EngineContext context, Runnable expire) {
        deadline = nanos;
        long granted = ++generation;
        nanos.ifPresent(due -> context.schedule(Duration.ofNanos(Math.max(0, due - System.nanoTime())), () -> {
            if (granted == generation) {
                expire.run();
            }
        }));
    }

    /** Cancels the task. The deadline stays, because a ring that is forming still shows the previous tally. */
    void withdraw() {
        generation++;
    }

    boolean isExpired() {
        var due = deadline;
        return due.isPresent() && System.nanoTime() - due.getAsLong() >= 0;
    }

    /** Removes an expired vote from a tally, because the ring thread may not have run since the deadline. */
    QuorumStatus current(QuorumStatus status) {
        var device = status.device().orElse(null);
        if (device == null || !device.cast() || !isExpired()) {
            return status;
        }
        int total = status.totalVotes() - device.votes();
        boolean quorate = status.quorate() && total >= status.quorum();
        var flags = EnumSet.noneOf(QuorumStatus.Flag.class);
        flags.addAll(status.flags());
        if (!quorate) {
            flags.remove(QuorumStatus.Flag.QUORATE);
        }
        return new QuorumStatus(
                status.provider(),
                status.localNodeId(),
                status.ring(),
                quorate,
                status.expectedVotes(),
                status.highestExpected(),
                total,
                status.quorum(),
                flags,
                status.nodes(),
                Optional.of(new QuorumStatus.Device(device.votes(), false, device.seen())));
    }
}

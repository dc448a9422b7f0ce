package org.quorate.quorum.qnetd;

import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;

/** Hears how the votes were counted. Needs no other service: whoever counts them waits for its listeners. */
@Component(service = {Counts.class, QuorumListener.class})
public final class Counts implements QuorumListener {
    private @Nullable QuorumStatus last;
    private RingId forming = RingId.NONE;
    private @Nullable Consumer<QuorumStatus> reader;

    @Override
    public synchronized void quorumChanged(QuorumStatus status) {
        // A reload can publish the previous ring's tally again while the next ring forms.
        if (forming.equals(RingId.NONE)
                || status.ring().equals(forming)
                || status.ring().equals(RingId.NONE)) {
            forming = RingId.NONE;
            last = status;
            repeat();
        }
    }

    /** Passes the ring on as a tally without votes. The QNetd server decides only when all members have reported it. */
    @Override
    public synchronized void ringForming(RingId ring, List<Integer> members) {
        if (last != null) {
            forming = ring;
            last = new QuorumStatus(
                    last.provider(),
                    last.localNodeId(),
                    ring,
                    last.quorate(),
                    last.expectedVotes(),
                    last.highestExpected(),
                    0,
                    last.quorum(),
                    last.flags(),
                    members.stream()
                            .map(id -> new QuorumStatus.Node(id, 0, "", ""))
                            .toList());
            repeat();
        }
    }

    /** Delivers the latest tally again, in order with new ones. */
    synchronized void repeat() {
        if (reader != null && last != null) {
            reader.accept(last);
        }
    }

    /** Each count from now on, and the last one. It is told on the ring thread, and must return at once. */
    synchronized void tell(Consumer<QuorumStatus> next) {
        reader = next;
        repeat();
    }

    synchronized void tellNobody() {
        reader = null;
    }
}

package org.quorate.quorum.qnetd;

import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.quorate.quorum.QuorumListener;
import org.quorate.quorum.QuorumStatus;

/** Hears how the votes were counted. Needs no other service: whoever counts them waits for its listeners. */
@Component(service = {Counts.class, QuorumListener.class})
public final class Counts implements QuorumListener {
    private @Nullable QuorumStatus last;
    private @Nullable Consumer<QuorumStatus> reader;

    @Override
    public synchronized void quorumChanged(QuorumStatus status) {
        last = status;
        if (reader != null) {
            reader.accept(status);
        }
    }

    /** Each count from now on, and the last one. It is told on the ring thread, and must return at once. */
    synchronized void tell(Consumer<QuorumStatus> next) {
        reader = next;
        if (last != null) {
            next.accept(last);
        }
    }

    synchronized void tellNobody() {
        reader = null;
    }
}

package org.quorate.group.host;

import org.quorate.group.host.Counters.Counter;
import org.quorate.totem.RingEvent;
import org.quorate.totem.Sequel;
import org.quorate.totem.service.Executive;

/** Passes queued messages to the core. Used only by the ring thread. */
final class Intake {
    /** Packets ready for the token; more wait outside, where they can still be counted in messages. */
    private static final int MAX_QUEUED_PACKETS = 256;

    private final Outgoing outgoing;
    private final Executive executive;
    private final Counters counters;

    /** Messages taken last for which somebody waits until all have them. */
    private int awaited;

    Intake(Outgoing outgoing, Executive executive, Counters counters) {
        this.outgoing = outgoing;
        this.executive = executive;
        this.counters = counters;
    }

    /** Whether {@link #take} would find something to do. */
    boolean isDue() {
        return hasRoom() && !outgoing.isEmpty();
    }

    /** As many as there is room for. */
    void take() {
        while (hasRoom() && takeNext()) {}
        if (awaited > 0) {
            executive.on(new RingEvent.Awaited(awaited), System.nanoTime());
            awaited = 0;
        }
    }

    /** Room or not. */
    void takeAll() {
        while (takeNext()) {}
    }

    private boolean hasRoom() {
        return executive.isSynchronised() && executive.ring().queued() < MAX_QUEUED_PACKETS;
    }

    private boolean takeNext() {
        return outgoing.poll(entry -> {
            switch (entry) {
                case Outgoing.Message message -> submit(message);
                case Outgoing.GroupChange change -> change.action().run();
            }
        });
    }

    private void submit(Outgoing.Message message) {
        for (var piece : message.pieces()) {
            executive.on(new RingEvent.Submitted(piece.array(), message.sequel()), System.nanoTime());
        }
        awaited += message.sequel() == Sequel.ANSWER ? 1 : 0;
        counters.count(Counter.SUBMITTED);
    }
}

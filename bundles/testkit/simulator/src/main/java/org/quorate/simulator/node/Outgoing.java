package org.quorate.simulator.node;

import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.quorate.totem.RingEvent;
import org.quorate.totem.Sequel;

/** Messages that a node's processes have sent and its ring has not taken. */
final class Outgoing {
    private static final int MAX_PIECES = 2000;

    private final Queue<Piece> pieces = new ArrayDeque<>();

    private record Piece(byte[] bytes, Sequel sequel) {}

    /** Adds a message in its pieces. Answers false if there is no room. */
    boolean add(List<ByteBuffer> message, Sequel sequel) {
        if (pieces.size() + message.size() > MAX_PIECES) {
            return false;
        }
        for (var piece : message) {
            pieces.add(new Piece(piece.array(), piece == message.getLast() ? sequel : Sequel.MESSAGE));
        }
        return true;
    }

    void clear() {
        pieces.clear();
    }

    /** Hands what waits to the ring, as long as that takes it. */
    void give(BooleanSupplier takes, Consumer<RingEvent> ring) {
        int awaited = 0;
        while (!pieces.isEmpty() && takes.getAsBoolean()) {
            var piece = pieces.remove();
            ring.accept(new RingEvent.Submitted(piece.bytes(), piece.sequel()));
            awaited += piece.sequel() == Sequel.ANSWER ? 1 : 0;
        }
        if (awaited > 0) {
            ring.accept(new RingEvent.Awaited(awaited));
        }
    }
}

package org.quorate.simulator.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Lets production code wait for a write without a thread: the waiting call runs the world's events itself. Those events include the polls
 * of other nodes, so waiting calls are nested, and an outer one can resume only after the inner ones have returned. An inner call
 * therefore gives up when it has delayed an outer one for {@link #MAX_DELAY_MILLIS}.
 */
final class BlockedCalls {
    private static final long MAX_DELAY_MILLIS = 100;
    private static final long NOT_YET = Long.MAX_VALUE;

    private final RingWorld world;
    private final List<Call> calls = new ArrayList<>();

    private static final class Call {
        final BooleanSupplier isDone;
        long doneAt = NOT_YET;

        Call(BooleanSupplier isDone) {
            this.isDone = isDone;
        }
    }

    BlockedCalls(RingWorld world) {
        this.world = world;
    }

    /** Returns when the call is done, its process or the run has ended, or it has to give up. */
    void await(NodeProcess process, BooleanSupplier isDone) {
        calls.add(new Call(isDone));
        try {
            while (!isDone.getAsBoolean() && process.isAlive() && !delaysAnother()) {
                world.cluster.step(Long.MAX_VALUE);
            }
        } finally {
            calls.removeLast();
        }
    }

    private boolean delaysAnother() {
        for (var call : calls) {
            if (call.doneAt == NOT_YET && call.isDone.getAsBoolean()) {
                call.doneAt = world.now();
            }
            if (world.now() - MAX_DELAY_MILLIS > call.doneAt) {
                return true;
            }
        }
        return false;
    }
}

package org.quorate.simulator.clone;

import org.quorate.simulator.world.World;
import org.quorate.totem.identity.Claim;
import org.quorate.totem.identity.Identity;

/** Drives the production {@link Identity} of one process, as {@code CloneGuard} does. */
final class Contender {
    private final World world;
    private final Identity identity;
    private long wakeAt = Long.MIN_VALUE;
    private boolean stopped;

    Contender(World world, long process, Identity.Host host) {
        this.world = world;
        this.identity = new Identity(process, host, world.now());
    }

    Identity identity() {
        return identity;
    }

    void tick() {
        if (stopped) {
            return;
        }
        long due = identity.tick(world.now());
        if (due != wakeAt) {
            wakeAt = due;
            world.after(due - world.now(), this::tick);
        }
    }

    void received(Claim claim) {
        if (!stopped) {
            identity.received(claim, world.now());
            tick();
        }
    }

    void stop() {
        stopped = true;
    }
}

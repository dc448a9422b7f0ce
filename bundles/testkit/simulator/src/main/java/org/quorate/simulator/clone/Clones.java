package org.quorate.simulator.clone;

import org.jspecify.annotations.Nullable;
import org.quorate.simulator.FaultClass;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.World;

/** Injects {@link FaultClass#CLONE}. One clone is on at a time. */
public final class Clones {
    private final World world;
    private @Nullable Clone present;

    /** Creates the fault source of a world. */
    public Clones(World world) {
        this.world = world;
    }

    /** Switches on a copy of a node that runs in a ring with others. Every other copy boots without its network. */
    public void begin(SimulatedNode original, Chance stream) {
        var chance = new Chance(stream.next(), 0);
        if ((present != null && present.isOn())
                || !original.runs()
                || original.members().size() < 2) {
            return;
        }
        long connectNanos = chance.oneIn(2) ? 0 : chance.between(World.SECOND, 20 * World.SECOND);
        world.nemesis().count(FaultClass.CLONE);
        world.note(() ->
                "a clone of " + original + " boots; it is connected after " + connectNanos / World.MILLISECOND + " ms");
        var clone = new Clone(world, original, chance);
        present = clone;
        clone.start(connectNanos);
        world.after(connectNanos + chance.between(10 * World.SECOND, 120 * World.SECOND), clone::switchOff);
    }

    /** Switches the clone off, if one is on. */
    public void end() {
        if (present != null) {
            present.switchOff();
        }
    }
}

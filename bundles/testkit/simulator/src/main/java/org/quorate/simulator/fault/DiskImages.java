package org.quorate.simulator.fault;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.quorate.simulator.node.Disk;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/** Takes images of whole machines, and restores them. Unlike an old database, an image also has the old state of the node. */
public final class DiskImages {
    private final World world;
    private final Map<SimulatedNode, Disk> images = new HashMap<>();

    DiskImages(World world) {
        this.world = world;
    }

    /** Returns whether there is an image of a node. */
    public boolean has(SimulatedNode node) {
        return images.containsKey(node);
    }

    /** Takes an image of a node, which may be running, shortly after a change that will be undone later. */
    public void take(SimulatedNode node) {
        world.client().createRevocable(node);
        world.after(World.SECOND / 10, () -> copy(node));
    }

    private void copy(SimulatedNode node) {
        world.note(() ->
                "an image of " + node + " is taken at version " + node.disk().version());
        images.put(node, node.disk().image());
    }

    /** Restores a stopped node from its image, and discards that. */
    public void restore(SimulatedNode node) {
        node.disk().restoreAll(Objects.requireNonNull(images.remove(node)));
        world.note(() ->
                node + " is restored from its image at version " + node.disk().version());
        world.judge().restored(node);
    }
}

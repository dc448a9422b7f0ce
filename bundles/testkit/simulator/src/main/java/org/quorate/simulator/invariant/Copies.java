package org.quorate.simulator.invariant;

import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;

/** Who has something that was written: on disk, or in memory when it was acknowledged. */
final class Copies {
    private final StoredRings rings;
    private long disks;
    private long memories;
    private boolean kept;

    Copies(StoredRings rings) {
        this.rings = rings;
    }

    private static long bit(SimulatedNode node) {
        return 1L << node.index();
    }

    /** A node has it on disk, or not any more. */
    void onDisk(SimulatedNode node, boolean there) {
        disks = there ? disks | bit(node) : disks & ~bit(node);
    }

    /** Disks of this node's ring have become more. */
    void stored(SimulatedNode node) {
        kept |= rings.isKept(disks, node);
    }

    /** All of the node's ring have it, when somebody is told that it is made. */
    void acknowledged(SimulatedNode node, World world) {
        for (var other : world.nodes()) {
            if (other.isAlive()
                    && other.ring().equals(node.ring())
                    && other.tree().isSynced()) {
                memories |= bit(other);
            }
        }
    }

    /** What was only in its memory is gone. */
    void died(SimulatedNode node) {
        memories &= disks | ~bit(node);
    }

    /** A node has another disk. What only a majority with this node had is not kept any more. */
    void diskChanged(SimulatedNode node, boolean there) {
        onDisk(node, there);
        memories &= disks | ~bit(node);
        kept &= rings.isMajority(disks);
    }

    /** Whether a majority of one ring has it, or has had it and lost nothing. */
    boolean isKept() {
        return kept || rings.isMajority(memories);
    }
}

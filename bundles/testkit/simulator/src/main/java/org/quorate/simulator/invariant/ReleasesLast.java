package org.quorate.simulator.invariant;

import java.util.HashMap;
import java.util.Map;
import org.quorate.clusterfs.replica.ReplicaEffect;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.simulator.Invariant;
import org.quorate.simulator.node.Client;
import org.quorate.simulator.node.Request;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.world.World;
import org.quorate.totem.frame.RingId;

/** I25. A lock that its holder has released can return with another copy. The holder must then release it again as soon as it can write. */
final class ReleasesLast {
    private static final long BOUND = 5 * World.SECOND;

    /** After this time, any node can remove the lock. */
    private static final long EXPIRY = 120 * World.SECOND;

    private final Judge judge;
    private final World world;
    private final Map<SimulatedNode, Release> releases = new HashMap<>();

    private static final class Release {
        final Entry lock;
        final int life;
        final long at;

        /** When, and in which ring, the holder first acknowledged a change although the lock had returned. */
        long writableAt;

        RingId ring = RingId.NONE;

        Release(Entry lock, int life, long at) {
            this.lock = lock;
            this.life = life;
            this.at = at;
        }
    }

    ReleasesLast(Judge judge, World world) {
        this.judge = judge;
        this.world = world;
    }

    void made(SimulatedNode node, ReplicaEffect.Made made) {
        // Callers know a lock only by its path. One that has acquired it again holds whichever directory returns.
        if (made.own() && made.change() instanceof Change.Mkdir(var path) && path.equals(Client.LOCK)) {
            releases.remove(node);
        }
        for (var entry : made.applied().removed()) {
            if (made.own() && entry.path().equals(Client.LOCK) && entry.writer() == node.id()) {
                releases.put(node, new Release(entry, node.life(), world.now()));
            }
        }
    }

    void acknowledged(SimulatedNode node, Request request) {
        var release = releases.get(node);
        var replica = node.tree().replica();
        if (release == null
                || replica == null
                || release.life != node.life()
                || world.now() - release.at > EXPIRY
                || !request.isForced()) {
            return;
        }
        var lock = replica.tree().find(Client.LOCK);
        if (lock == null || lock.inode() != release.lock.inode() || lock.writer() != node.id()) {
            release.ring = RingId.NONE;
            judge.checked(Invariant.I25);
        } else if (!release.ring.equals(node.ring())) {
            release.ring = node.ring();
            release.writableAt = node.clock().nanos(world.now());
        } else if (request.askedNanos() - release.writableAt > BOUND) {
            throw judge.violated(
                    Invariant.I25,
                    node + " has released the lock with version " + lock.inode() + ", which exists again");
        }
    }
}

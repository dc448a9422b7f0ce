package org.quorate.simulator.node;

import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.clusterfs.merge.Lineage;
import org.quorate.clusterfs.replica.Member;
import org.quorate.clusterfs.replica.Moment;
import org.quorate.clusterfs.replica.Replica;
import org.quorate.clusterfs.replica.ReplicaEffect;
import org.quorate.clusterfs.replica.ReplicaEvent;
import org.quorate.clusterfs.replica.RingVotes;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.DamagedTreeException;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Guests;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.clusterfs.tree.TreeLoader;
import org.quorate.clusterfs.wire.Operation;
import org.quorate.clusterfs.wire.OperationCodec;

/** A session of {@code quorate node --local} on a stopped node: the real replica, alone in its group, on the node's disk. */
public final class LocalMode {
    private static final Member SELF = new Member(0, 1);

    private final SimulatedNode node;
    private final Replica replica;

    private LocalMode(SimulatedNode node, Tree tree) {
        this.node = node;
        var lineage = Lineage.resume(node.disk().lineage(), node.disk().reached(), tree);
        this.replica =
                new Replica(tree, new Replica.Setup(lineage, false, () -> null, List::of, node::toString), now());
    }

    /** Makes checked writes on a stopped node. Returns false, without writing, if its store is damaged or cannot be written. */
    public static boolean write(SimulatedNode node, int writes) {
        var disk = node.disk();
        if (disk.isFull() || disk.isOld()) {
            return false;
        }
        try {
            new LocalMode(node, TreeLoader.load(disk.rows(), Guests.NONE)).run(writes);
            return true;
        } catch (DamagedTreeException _) {
            return false;
        }
    }

    private void run(int writes) {
        on(new ReplicaEvent.Joining(SELF));
        on(new ReplicaEvent.Counted(new RingVotes(true, 0, Map.of(), Map.of(), 0)));
        on(new ReplicaEvent.MembershipChanged(List.of(SELF), List.of(SELF)));
        for (int count = 1; count <= writes; count++) {
            int number = node.world().client().nextWrite();
            var mkdir = new Operation.Make(new Change.Mkdir(Client.path(number)));
            on(new ReplicaEvent.Delivered(SELF, joined(OperationCodec.encode(mkdir, node.seconds(), count))));
            node.world().judge().writtenLocally(node, number);
        }
    }

    private static ByteBuffer joined(ByteBuffer[] parts) {
        var message = ByteBuffer.allocate(
                Stream.of(parts).mapToInt(ByteBuffer::remaining).sum());
        Stream.of(parts).forEach(message::put);
        return message.flip();
    }

    private Moment now() {
        return new Moment(node.now(), node.seconds());
    }

    /** The session is too short for a pending merge to proceed, so only the effects on the disk matter. */
    private void on(ReplicaEvent event) {
        var disk = node.disk();
        for (var effect : replica.on(event, now())) {
            if (effect instanceof ReplicaEffect.Save(var lineage)) {
                force();
                disk.save(lineage);
            } else if (effect instanceof ReplicaEffect.Made made) {
                var applied = made.applied();
                var put = applied.put().stream().collect(Collectors.toMap(Entry::inode, Optional::of));
                disk.commit(put, applied.after().versionRow());
                force();
            }
        }
    }

    private void force() {
        var forced = node.disk().force();
        node.world().judge().forced(node, forced.put());
        if (!forced.put().isEmpty()) {
            node.disk().reach();
        }
    }
}

package org.quorate.simulator.ha;

import java.time.Duration;
import java.util.Set;
import org.quorate.ha.control.Partition;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Losses;

/** What the cluster stack gives to the HA logic of one process: the membership, the files, and the times to poll. */
abstract class Member implements Ports.Host, Volume {
    final NodeProcess process;
    final Machine machine;

    private final HaWorld world;
    private Partition partition;
    private Losses losses = Losses.UNKNOWN;

    /** Creates a member with the partition that it sees before the first count. */
    Member(HaWorld world, NodeProcess process, Partition partition) {
        this.world = world;
        this.process = process;
        this.machine = process.machine;
        this.partition = partition;
    }

    /** Returns whether a guest can be sent to a machine. */
    abstract boolean reaches(Machine other);

    /** Returns whether the partition still reflects the network. */
    boolean isCurrent() {
        return true;
    }

    /** Returns whether the run continues. */
    boolean isRunning() {
        return true;
    }

    /** Returns whether the polling thread still waits for a write, even if its call had to give up early. */
    boolean isAwaitingWrite() {
        return false;
    }

    /** Returns for how many more nanoseconds the process gets no CPU time. */
    long remainingPause() {
        return 0;
    }

    /** Leaves the cluster in order. */
    void leave() {}

    /** Takes in a new count of the votes. */
    final void setPartition(Partition next, Set<Integer> members) {
        partition = next;
        losses = losses.next(next.ring(), next.quorate(), members, nanos());
    }

    @Override
    public final Partition partition() {
        return partition;
    }

    @Override
    public final Duration lostFor(int nodeId) {
        return losses.of(nodeId, nanos());
    }

    @Override
    public long nanos() {
        return world.nanos();
    }

    @Override
    public long stamp() {
        return world.unique();
    }
}

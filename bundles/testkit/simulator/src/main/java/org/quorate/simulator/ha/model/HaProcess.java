package org.quorate.simulator.ha.model;

import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import org.quorate.ha.control.Controller;
import org.quorate.ha.control.Partition;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Losses;
import org.quorate.ha.manager.Place;
import org.quorate.tree.TreeException;

/** One life of a node's process. It drives the production {@link Controller} as the HA bundle does, in virtual time. */
public abstract class HaProcess implements Ports.Host {
    private final HaMachine<?> machine;
    private Partition partition;
    private Losses losses = Losses.UNKNOWN;
    private boolean polling;

    /** A call that may block, and may be refused by the cluster file system. */
    protected interface Attempt {
        /** Makes the call. */
        void run() throws TreeException, InterruptedException;
    }

    /** Creates a process with the partition that it sees before the first count. */
    protected HaProcess(HaMachine<?> machine, Partition partition) {
        this.machine = machine;
        this.partition = partition;
    }

    /** Runs an action one second from now, unless this process has ended by then. */
    protected abstract void nextSecond(Runnable action);

    /** Returns the machine and its current boot. */
    protected final Place place() {
        return new Place(machine.name, "boot" + machine.boot());
    }

    /** Returns whether this process still runs. */
    public boolean isAlive() {
        return machine.process().orElse(null) == this;
    }

    /** Takes in a new count of the votes. */
    protected final void setPartition(Partition next, Set<Integer> members) {
        partition = next;
        losses = losses.next(next.ring(), next.quorate(), members, nanos());
    }

    /** Runs a call of the polling thread. After a refusal, the next poll tries again. */
    protected final void onPollingThread(Attempt call) {
        polling = true;
        try {
            call.run();
        } catch (TreeException | InterruptedException _) {
            // refused, or the process has ended
        } finally {
            polling = false;
        }
    }

    /** Returns whether the polling thread is busy. */
    protected boolean isPolling() {
        return polling;
    }

    /** Runs {@code next} when a condition holds, or after a timeout. */
    protected final void await(BooleanSupplier condition, long seconds, Runnable next) {
        if (seconds == 0 || condition.getAsBoolean()) {
            next.run();
        } else {
            nextSecond(() -> await(condition, seconds - 1, next));
        }
    }

    @Override
    public final Partition partition() {
        return partition;
    }

    @Override
    public final Duration lostFor(int nodeId) {
        return losses.of(nodeId, nanos());
    }
}

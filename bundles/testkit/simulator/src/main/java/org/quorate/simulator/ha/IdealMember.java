package org.quorate.simulator.ha;

import java.lang.System.Logger.Level;
import java.util.List;
import java.util.Optional;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.ha.manager.Loads;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;

/** Connects a process to the {@link IdealWorld}. Writes need quorum and take no time. */
final class IdealMember extends Member {
    private final IdealWorld world;

    IdealMember(IdealWorld world, NodeProcess process) {
        super(world, process, world.partition(process.machine));
        this.world = world;
    }

    /** Renews the lease. In the scenario format, a machine whose lease is over is switched off and stays off. */
    void guard() {
        if (partition().quorate()) {
            process.controller.renewLease(nanos(), partition());
        } else if (process.controller
                .leaseMargin()
                .filter(margin -> !margin.isPositive())
                .isPresent()) {
            machine.powerOff("is switched off by its watchdog");
        }
    }

    @Override
    public void wake() {
        world.wake();
    }

    @Override
    public Loads loads() {
        return world.loads();
    }

    @Override
    public void log(Level level, String message) {
        world.listener.logged(machine.name, level, message);
    }

    @Override
    boolean reaches(Machine other) {
        return world.isQuorate(machine) && world.isQuorate(other);
    }

    @Override
    public Tree tree() {
        return world.volume.tree();
    }

    @Override
    public void submit(List<Change> changes, Writes.Done done) {
        if (world.isQuorate(machine)) {
            world.volume.submit(changes, done);
        } else {
            done.accept(Optional.of(Errno.EACCES));
        }
    }

    @Override
    public void admit(Optional<Object> content) throws TreeException {
        var status = content.orElse(null) instanceof ClusterFiles.ManagerStatus next ? next : null;
        if (status != null && !world.mayPlan()) {
            throw new TreeException(TreeError.EPERM, "the cluster managers are paused");
        }
        if (machine.writesFail) {
            throw new TreeException(TreeError.EIO, "simulated failure");
        }
        if (status != null) {
            world.listener.plans(status.master(), status.plan());
        }
        wake();
    }
}

package org.quorate.simulator.ha;

import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import org.quorate.clusterfs.replica.Mode;
import org.quorate.ha.manager.Request;
import org.quorate.simulator.world.World;

/** The part of {@link HaInvariant#PROGRESS} that concerns HA: a healthy majority keeps its services and has a working master. */
final class HaProgress {
    /** An earlier fault can still end a lease, or complete a fence action, for this long. */
    private static final long AFTERMATH_MILLIS = 20_000;

    private static final long MASTER_MILLIS = 60_000;
    private static final long REQUEST_INTERVAL_MILLIS = 15_000;

    /** The master removes this request without changing the plan. */
    private static final Request NO_OP = new Request.Maintenance("no-such-node", false);

    private final RingWorld world;
    private String oldestRequest = "";
    private long since;

    /** By machine: for how many seconds it has had quorum and refused changes because it had missed some. */
    private final Map<Machine, Integer> behind = new HashMap<>();

    HaProgress(RingWorld world) {
        this.world = world;
    }

    /** Checks once a second from now on. */
    void begin() {
        world.cluster.progress().begin();
        tick();
    }

    private void tick() {
        world.after(1000, this::tick);
        for (var machine : world.machines) {
            if (machine.process()
                    .flatMap(process -> process.controller.leaseMargin())
                    .filter(Duration::isNegative)
                    .isPresent()) {
                losesServices(machine, "its lease has expired");
            }
            checkResumes(machine);
        }
        world.machines.stream()
                .filter(machine -> undisturbedFor(machine) > 0)
                .max(Comparator.comparingLong(this::undisturbedFor))
                .flatMap(Machine::process)
                .ifPresent(this::checkMaster);
    }

    /** A node that was without quorum for a moment must accept changes as soon as it has quorum again. */
    private void checkResumes(Machine machine) {
        var node = world.node(machine);
        var replica = node.tree().replica();
        if (replica == null
                || replica.mode() != Mode.BEHIND
                || !node.isQuorate()
                || !world.isInIntactRing(machine)
                || node.members().stream()
                        .anyMatch(id -> world.cluster
                                .nemesis()
                                .sickNodes()
                                .contains(world.cluster.nodes().get(id - 1)))) {
            behind.remove(machine);
        } else {
            int seconds = behind.merge(machine, 1, Integer::sum);
            world.checks.progress(
                    seconds <= 2, () -> machine + " has had quorum for " + seconds + " s, and still waits for it");
        }
    }

    private long undisturbedFor(Machine machine) {
        return world.cluster.progress().undisturbedFor(world.node(machine)) / World.MILLISECOND;
    }

    /** Notes that the cluster makes a machine give up its services. */
    void losesServices(Machine machine, String cause) {
        world.checks.progress(
                machine.services.isEmpty() || undisturbedFor(machine) < AFTERMATH_MILLIS,
                () -> machine + " is in a healthy majority, but loses " + machine.services.keySet() + ": " + cause);
    }

    private void checkMaster(NodeProcess process) {
        var oldest = process.store.requests().keySet().stream().findFirst().orElse("");
        if (!oldest.equals(oldestRequest)) {
            oldestRequest = oldest;
            since = world.now();
        }
        long waited = Math.min(world.now() - since, undisturbedFor(process.machine));
        if (!oldest.isEmpty()) {
            world.checks.progress(
                    waited < MASTER_MILLIS,
                    () -> process.machine + " is in a healthy majority, but the master " + process.store.master()
                            + " has not handled a request for " + waited / 1000 + " s");
        } else if (waited >= REQUEST_INTERVAL_MILLIS) {
            since = world.now();
            process.store.ask(NO_OP, _ -> {});
        }
    }
}

package org.quorate.simulator.ha;

import java.lang.System.Logger.Level;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.quorate.clusterfs.replica.Absence;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Entry;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.simulator.node.NodeObserver;
import org.quorate.simulator.node.SimulatedNode;
import org.quorate.simulator.node.StatusGroup;
import org.quorate.tree.AbsentNode;

/** Connects a process to the production ring and replica, or to its own copy of the files in local mode. */
final class RingMember extends Member implements NodeObserver {
    private static final long TICK_MILLIS = 1000;
    private static final long WAKE_MILLIS = 50;
    private static final long HEARTBEAT_MILLIS = 2000;
    private static final long RESTART_MILLIS = 2000;
    private static final long WRITE_TIMEOUT_MILLIS = 10_000;

    private final RingWorld world;
    private final SimulatedNode node;
    private final Optional<Volume.Local> separated;

    /** Empty in local mode. */
    private final Optional<StatusGroup> status;

    private long nextHeartbeat;
    private Tree seen = Tree.empty();
    private boolean waking;
    private boolean renewing;
    private boolean awaitingWrite;
    private Optional<Errno> writeError = Optional.empty();

    RingMember(RingWorld world, NodeProcess process) {
        super(
                world,
                process,
                process.machine.isSeparated() ? Partitions.alone(process.machine) : Partitions.beforeRing(world));
        this.world = world;
        this.node = world.node(machine);
        this.separated = machine.separated;
        world.note(machine + " starts its process" + (separated.isPresent() ? " in local mode" : ""));
        if (separated.isEmpty()) {
            node.startNow();
        }
        this.status = separated.isPresent() ? Optional.empty() : Optional.of(StatusGroup.join(node));
        node.observe(this);
        process.after(TICK_MILLIS, this::tick);
    }

    private void tick() {
        process.after(TICK_MILLIS, this::tick);
        if (process.controller.isGuarded()) {
            renewLease();
            process.controller.guard();
        }
        poll();
    }

    private void renewLease() {
        if (!renewing) {
            renewing = true;
            long began = nanos();
            var then = partition();
            process.store.writes.sync(error -> {
                renewing = false;
                if (error.isEmpty()) {
                    process.controller.renewLease(began, then);
                }
            });
        }
    }

    private void poll() {
        if (process.isPolling()) {
            wake();
        } else if (process.polls()) {
            world.checks.reads(process, process.store.rules());
            process.poll();
        }
    }

    @Override
    public void counted() {
        var previous = partition();
        var members = node.count().members().keySet();
        var partition = Partitions.counted(world, node);
        setPartition(partition, members);
        if (partition.ring() != previous.ring()) {
            machine.rebootChain = 2 * members.size() > world.machines.size() ? 0 : machine.rebootChain;
            world.takeovers.met(machine, members);
            world.checks.formed(machine);
        }
        if (partition.ring() != previous.ring() || partition.quorate() != previous.quorate()) {
            world.note(machine + " is in ring " + partition.ring() + " " + members
                    + (partition.quorate() ? "" : " without quorum"));
        }
    }

    @Override
    public void applied() {
        if (tree() != seen) {
            seen = tree();
            if (process.controller.takesPart()) {
                wake();
            }
        }
    }

    @Override
    public void replaced(Tree before, Tree after) {
        world.checks.replaced(machine, before, after);
    }

    @Override
    public boolean provesPowerOff(Entry record) {
        return world.provesPowerOff(record);
    }

    @Override
    public List<AbsentNode> absentNodes() {
        var replica = node.tree().replica();
        if (separated.isPresent() || replica == null) {
            return List.of();
        }
        return replica
                .absences()
                .orElseGet(() -> world.machines.stream()
                        .filter(other -> other != machine)
                        .map(other -> new Absence(other.id, true, false, false))
                        .toList())
                .stream()
                .map(absence -> new AbsentNode(
                        absence.nodeId(),
                        world.machines.get(absence.nodeId() - 1).name,
                        absence.mayBeAhead(),
                        absence.unseen(),
                        absence.fenced()))
                .toList();
    }

    /** Exits, and is started again as by systemd. */
    @Override
    public boolean expelled() {
        process.after(0, () -> process.exit(Optional.empty(), () -> machine.startProcessAfter(RESTART_MILLIS)));
        return true;
    }

    @Override
    public void log(Level level, String message) {
        world.note(machine + " logs: " + message);
    }

    @Override
    public void wake() {
        if (!waking) {
            waking = true;
            process.after(WAKE_MILLIS, () -> {
                waking = false;
                poll();
            });
        }
    }

    @Override
    public void sendHeartbeat() {
        if (world.now() >= nextHeartbeat) {
            nextHeartbeat = world.now() + HEARTBEAT_MILLIS;
            status.ifPresent(StatusGroup::sendHeartbeat);
        }
    }

    @Override
    public long heartbeat(int nodeId) {
        return status.map(group -> group.heartbeats(nodeId)).orElse(0L);
    }

    @Override
    public void expel(int nodeId, String reason) {
        node.expel(nodeId, reason);
    }

    @Override
    boolean reaches(Machine other) {
        return node.members().contains(other.id);
    }

    @Override
    boolean isCurrent() {
        return world.isInIntactRing(machine);
    }

    @Override
    boolean isRunning() {
        return world.checks.failure().isEmpty();
    }

    @Override
    boolean isAwaitingWrite() {
        return awaitingWrite;
    }

    @Override
    long remainingPause() {
        return node.remainingPause();
    }

    @Override
    void leave() {
        node.leave();
    }

    @Override
    public Tree tree() {
        if (separated.isPresent()) {
            return separated.get().tree();
        }
        var replica = node.tree().replica();
        return replica == null ? Tree.empty() : replica.tree();
    }

    @Override
    public void submit(List<Change> changes, Writes.Done done) {
        var waiting = new ArrayDeque<>(List.of(done));
        Writes.Done once = error -> Optional.ofNullable(waiting.poll()).ifPresent(first -> first.accept(error));
        changes.subList(0, changes.size() - 1).forEach(change -> ask(change, _ -> {}));
        ask(changes.getLast(), error -> process.after(0, () -> once.accept(error)));
        process.after(WRITE_TIMEOUT_MILLIS, () -> once.accept(Optional.of(Errno.EBUSY)));
    }

    private void ask(Change change, Writes.Done done) {
        if (separated.isPresent()) {
            done.accept(separated.get().apply(change));
        } else {
            node.tree().ask(change, done);
            node.afterRequest();
        }
    }

    @Override
    public Optional<Errno> await(Consumer<Writes.Done> write) throws InterruptedException {
        if (!awaitingWrite && process.isAlive()) {
            awaitingWrite = true;
            writeError = Optional.of(Errno.EBUSY);
            write.accept(result -> {
                awaitingWrite = false;
                writeError = result;
            });
            world.blockedCalls.await(process, () -> !awaitingWrite);
        }
        if (!process.isAlive()) {
            throw new InterruptedException("the process has ended");
        }
        return writeError;
    }
}

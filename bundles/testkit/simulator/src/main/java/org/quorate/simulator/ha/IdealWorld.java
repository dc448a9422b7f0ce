package org.quorate.simulator.ha;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.quorate.clusterfs.tree.Change;
import org.quorate.clusterfs.tree.Errno;
import org.quorate.clusterfs.tree.Tree;
import org.quorate.ha.HaFile;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.control.HaStore;
import org.quorate.ha.control.Partition;
import org.quorate.ha.control.Settings;
import org.quorate.ha.manager.Absences;
import org.quorate.ha.manager.Lease;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Loads.Amount;
import org.quorate.ha.manager.Plan;
import org.quorate.ha.manager.Request;
import org.quorate.simulator.ha.Machine.Extent;
import org.quorate.simulator.world.Agenda;
import org.quorate.simulator.world.Happening;
import org.quorate.simulator.world.World;

/**
 * Runs the machines without a ring and without randomness, for scripted scenarios. The connected machines form one partition at once; each
 * other one is alone. All share one copy of the files, and poll in lockstep.
 */
public final class IdealWorld extends HaWorld {
    /** The length of a round in the scenario format. */
    public static final Duration ROUND = Duration.ofSeconds(20);

    private static final Duration MINUTE = Duration.ofMinutes(1);
    private static final Duration WATCHDOG = Duration.ofSeconds(5);
    private static final Settings SETTINGS = new Settings(
            new Absences.Patience(MINUTE, MINUTE, Duration.ofMinutes(5)), ROUND, new Lease(MINUTE, WATCHDOG, WATCHDOG));
    private static final NodeProcess.ExitTimeouts EXIT = new NodeProcess.ExitTimeouts(300, 75, 0);
    private static final long TICK_SECONDS = 10;
    private static final int RING_STEP = 4;

    /** A limit for managers that keep changing the files without waiting. */
    private static final int MAX_PASSES = 100;

    /** Receives what happens. */
    public interface Listener {
        /** Reports an event of a machine or of the cluster. */
        void note(String source, String text);

        /** Reports a line of a node's log. */
        void logged(String node, Level level, String message);

        /** Reports a plan just before it is written. */
        void plans(String master, Plan next);
    }

    // The seconds until which planning and the actions on services are paused.
    public long mastersIdleUntil;
    public long workersIdleUntil;

    final Listener listener;
    final Volume.Local volume = new Volume.Local(Tree.empty());

    private final ClusterFiles files = new ClusterFiles(this, volume);
    private final Agenda agenda = new Agenda();
    private final Map<Integer, IdealMember> joined = new TreeMap<>();
    private List<IdealMember> running = List.of();
    private List<Machine> members = List.of();
    private long second;
    private long ring;
    private boolean woken;

    /** Creates machines that are off, and files with a saved plan. */
    public IdealWorld(Set<String> nodes, Scheduling scheduling, Plan plan, Listener listener) {
        super(new NodeProcess.Options(SETTINGS, EXIT, scheduling, true, true, true), 0);
        this.listener = listener;
        volume.apply(new Change.Mkdir("nodes"));
        for (var name : nodes) {
            machines.add(new Machine(this, machines.size() + 1, name));
            volume.apply(new Change.Mkdir("nodes/" + name));
        }
        files.writes.put(
                ClusterFiles.PLAN, documents.encode(new ClusterFiles.ManagerStatus(plan, "")), IdealWorld::require);
    }

    // ---- files and guests; these methods need no quorum

    /** Returns the files for reading. */
    public HaStore store() {
        return files;
    }

    /** Replaces a configuration file. */
    public void write(HaFile file, String text) {
        files.writes.put(file.path(), text.getBytes(UTF_8), IdealWorld::require);
    }

    /** Queues a request for the master. */
    public void ask(Request request) {
        files.ask(request, IdealWorld::require);
    }

    /** Moves a service without HA, and creates a guest's configuration if there is none. It runs there if it did before, or if {@code start}. */
    public void place(String id, Machine target, boolean start) {
        var source = files.location(id);
        boolean runs = start;
        for (var machine : machines) {
            if (!Guest.isGuest(id) || machine.name.equals(source)) {
                runs |= machine.services.remove(id, Extent.WHOLE);
            }
        }
        if (runs && target.isOn()) {
            target.services.put(id, Extent.WHOLE);
        }
        if (Guest.isGuest(id)) {
            if (!source.isEmpty()) {
                files.writes.delete(ClusterFiles.guestPath(id, source), IdealWorld::require);
            }
            files.writes.put(ClusterFiles.guestPath(id, target.name), new byte[1], IdealWorld::require);
        }
    }

    private static void require(Optional<Errno> error) {
        if (error.isPresent()) {
            throw new IllegalStateException("the simulated file system refused a write: " + error.get());
        }
    }

    /** Returns the capacity and usage of the machines and guests. */
    public Loads loads() {
        var nodes = new HashMap<String, Loads.Node>();
        for (var machine : machines) {
            var used = machine.services.keySet().stream()
                    .filter(id -> Guest.isGuest(id) && machine.runs(id))
                    .map(id -> guest(id).used)
                    .reduce(machine.idle.used(), Amount::plus);
            nodes.put(machine.name, new Loads.Node(machine.idle.capacity(), used));
        }
        var sizes = new HashMap<String, Loads.Guest>();
        guests.forEach((id, guest) -> {
            if (Guest.isGuest(id)) {
                var node = files.location(id);
                sizes.put(
                        id,
                        new Loads.Guest(node, !node.isEmpty() && machine(node).runs(id), guest.size, guest.used));
            }
        });
        return new Loads(nodes, sizes);
    }

    // ---- membership

    /** Returns whether a machine is part of a majority. */
    public boolean isQuorate(Machine machine) {
        return members.contains(machine) && 2 * members.size() > machines.size();
    }

    /** Returns a process that can accept an operator's command. */
    public Optional<NodeProcess> quorateProcess() {
        return members.stream()
                .filter(this::isQuorate)
                .flatMap(machine -> machine.process().stream())
                .findFirst();
    }

    /** Returns whether any member may be the master. Which one it is does not affect the plan. */
    public boolean mayPlan() {
        return second >= mastersIdleUntil && members.stream().anyMatch(machine -> machine.mayBeMaster);
    }

    private Map<Integer, Integer> votes(Machine self) {
        var visible = members.contains(self) ? members : List.of(self);
        return visible.stream().collect(Collectors.toMap(machine -> machine.id, _ -> 1));
    }

    Partition partition(Machine self) {
        return new Partition(ring, isQuorate(self), Partitions.nodes(this, votes(self)), 0, Set.of());
    }

    private void recount() {
        var alive = joined.values().stream()
                .filter(member -> member.process.isAlive())
                .toList();
        var connected = alive.stream()
                .map(member -> member.machine)
                .filter(machine -> machine.connected)
                .toList();
        if (!connected.equals(members) || !alive.equals(running)) {
            boolean wasQuorate = quorateProcess().isPresent();
            members = connected;
            running = alive;
            ring += RING_STEP;
            for (var member : running) {
                member.setPartition(
                        partition(member.machine), votes(member.machine).keySet());
            }
            if (wasQuorate && quorateProcess().isEmpty()) {
                listener.note("cluster", "has lost quorum");
            }
        }
    }

    @Override
    Member join(NodeProcess process) {
        var member = new IdealMember(this, process);
        joined.put(process.machine.id, member);
        return member;
    }

    @Override
    void switchPower(Machine victim, boolean wanted, Machine by) {
        victim.powerOff("is switched off by its fence device"); // a scenario's fencing never reboots
    }

    @Override
    void poweredOn(Machine machine) {
        machine.connected = true;
        machine.writesFail = false;
        machine.updatesFail = false;
        machine.mayBeMaster = true;
    }

    @Override
    void poweredOff(Machine machine, String cause) {
        listener.note(machine.name, cause);
    }

    @Override
    void proved(Machine victim, Machine by, String how) {
        listener.note(by.name, "has fenced " + victim);
        wake();
    }

    // ---- time

    /** Returns the virtual time in seconds. */
    public long second() {
        return second;
    }

    @Override
    long nanos() {
        return second * World.SECOND;
    }

    @Override
    long millis(Delay delay) {
        return delay.ideal == 0 ? 0 : delay.ideal + 1000 * Math.max(0, workersIdleUntil - second);
    }

    @Override
    public void after(long millis, Runnable action) {
        agenda.add(second + Math.ceilDiv(millis, 1000), Happening.Kind.ACTION, 0, 0, 0, action);
    }

    /** Makes all processes poll again in this second. */
    public void wake() {
        woken = true;
    }

    /** Runs everything that is due at this second. The lowest node is polled last, so that the master sees what all have reported. */
    public void settle() {
        wake();
        for (int pass = 0; pass < MAX_PASSES && (woken || agenda.next() <= second); pass++) {
            for (var due = agenda.poll(second); due != null; due = agenda.poll(second)) {
                ((Runnable) Objects.requireNonNull(due.what())).run();
            }
            woken = false;
            recount();
            running.forEach(IdealMember::guard);
            recount();
            running.reversed().stream()
                    .filter(member -> !member.machine.updatesFail)
                    .forEach(member -> member.process.poll());
        }
    }

    /** Advances to the next action or the next tick, whichever comes first. */
    public void advance() {
        second = Math.clamp(agenda.next(), second + 1, (second / TICK_SECONDS + 1) * TICK_SECONDS);
    }
}

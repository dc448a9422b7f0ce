package org.quorate.tools.hasim;

import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.ha.ServiceState;
import org.quorate.ha.config.HaTexts;
import org.quorate.ha.control.Partition;
import org.quorate.ha.manager.Assignment;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Loads.Amount;
import org.quorate.ha.manager.Order;
import org.quorate.ha.manager.Plan;

/** The simulated machines, their membership and their guests. The connected machines form one partition; each other one is alone. */
final class Cluster {
    private static final int RING_STEP = 4;

    /** A limit for managers that keep changing the files without waiting. */
    private static final int MAX_PASSES = 100;

    final Clock clock = new Clock();
    final TreeMap<String, Machine> machines = new TreeMap<>();
    final TreeMap<String, Guest> guests = new TreeMap<>();
    final SharedFiles files;

    // Set by skip-round.
    long mastersIdleUntil;
    long workersIdleUntil;

    private List<String> members = List.of();
    private List<NodeProcess> processes = List.of();
    private long ring;
    private long plannedSecond;
    private boolean woken;

    Cluster(Scenario scenario) {
        scenario.guests().forEach((id, guest) -> guests.put(id, new Guest(id, guest)));
        files = new SharedFiles(scenario.texts(), savedPlan(scenario));
        scenario.nodes()
                .forEach((name, node) -> machines.put(name, new Machine(this, name, machines.size() + 1, node)));
        for (var machine : machines.values()) {
            if (machine.hardware.powered()) {
                machine.powerOn();
                machine.connected = machine.hardware.connected();
            } else {
                machine.powerOff("is off");
            }
        }
    }

    /** Keeps the settled states. The manager derives the others again, and takes the target of a move as a request. */
    private static Plan savedPlan(Scenario scenario) {
        var services = new TreeMap<String, Assignment>();
        scenario.records().forEach((id, saved) -> {
            var state = switch (saved.state()) {
                case STOPPED, ERROR, IGNORED -> saved.state();
                default -> ServiceState.REQUEST_START;
            };
            var order = Guest.isGuest(id) ? new Order(Order.Kind.STAY, 0, saved.node(), "", false, 0, -1) : Order.NONE;
            var node = saved.target().isEmpty() ? saved.node() : saved.target();
            services.put(id, new Assignment(state, node, saved.home(), Set.of(), 0, "", order));
        });
        return new Plan(services, scenario.maintenance());
    }

    Machine machine(String name) {
        return Objects.requireNonNull(machines.get(name), name);
    }

    /** Returns the files for reading. They are the same on all machines. */
    Store store() {
        return machine(machines.firstKey()).store;
    }

    HaTexts texts() {
        var store = store();
        return new HaTexts(
                store.resources().text(), store.rules().text(), store.groups().text(), "", machines.keySet());
    }

    Guest guest(String id) {
        return Objects.requireNonNull(guests.get(id), id);
    }

    boolean isQuorate(String name) {
        return members.contains(name) && 2 * members.size() > machines.size();
    }

    Partition partition(Machine self) {
        var visible = members.contains(self.name) ? members : List.of(self.name);
        var nodes = machines.values().stream()
                .map(machine -> {
                    boolean member = visible.contains(machine.name);
                    return new Partition.Node(machine.name, machine.id, 1, member ? 1 : 0, member, member);
                })
                .toList();
        return new Partition(ring, isQuorate(self.name), nodes, 0, Set.of());
    }

    /** Returns a process that can accept an operator's command. */
    Optional<NodeProcess> quorateProcess() {
        return members.stream()
                .filter(this::isQuorate)
                .flatMap(name -> machine(name).process().stream())
                .findFirst();
    }

    /** Which node is the master does not affect the plan, so it is enough that any member may be. */
    boolean mayPlan() {
        return clock.now() >= mastersIdleUntil && members.stream().anyMatch(name -> machine(name).mayBeMaster);
    }

    void wake() {
        woken = true;
    }

    /** Runs everything that is due at this second. The lowest node is polled last, so that the master sees what all have reported. */
    void settle() {
        for (int pass = 0; pass < MAX_PASSES; pass++) {
            long version = files.version;
            if (!clock.runDue() && !woken && pass > 0) {
                return;
            }
            woken = false;
            recount();
            processes.forEach(NodeProcess::guard);
            recount();
            processes.reversed().forEach(NodeProcess::poll);
            woken |= files.version != version;
        }
    }

    private void recount() {
        var connected = machines.values().stream()
                .filter(machine -> machine.connected && machine.process().isPresent())
                .map(machine -> machine.name)
                .toList();
        var running = machines.values().stream()
                .flatMap(machine -> machine.process().stream())
                .toList();
        if (!connected.equals(members) || !running.equals(processes)) {
            boolean wasQuorate = quorateProcess().isPresent();
            members = connected;
            processes = running;
            ring += RING_STEP;
            processes.forEach(NodeProcess::counted);
            if (wasQuorate && quorateProcess().isEmpty()) {
                clock.note("cluster", "has lost quorum");
            }
        }
    }

    /** Notes the changes of a plan. */
    void planned(Plan before, Plan next, String master) {
        if (!master.equals(store().master())) {
            clock.note(master, "is the master");
        }
        next.services().forEach((id, now) -> {
            var last = before.services().get(id);
            if (last == null || last.state() != now.state() || !last.node().equals(now.node())) {
                plannedSecond = clock.now();
                clock.note(id, HaSimReport.describe(now));
            }
        });
    }

    /** Returns when the state or the node of a service last changed. */
    long plannedSecond() {
        return plannedSecond;
    }

    Loads loads() {
        var nodes = new HashMap<String, Loads.Node>();
        machines.forEach((name, machine) -> {
            var used = guests.values().stream()
                    .filter(guest -> Guest.isGuest(guest.id) && guest.runsOn.contains(name))
                    .map(guest -> guest.used)
                    .reduce(machine.hardware.overhead(), Amount::plus);
            nodes.put(name, new Loads.Node(machine.hardware.capacity(), used));
        });
        var sizes = new HashMap<String, Loads.Guest>();
        guests.values().stream()
                .filter(guest -> Guest.isGuest(guest.id))
                .forEach(guest -> sizes.put(guest.id, guest.load()));
        return new Loads(nodes, sizes);
    }
}

package org.quorate.simulator.ha;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.control.Ports;
import org.quorate.simulator.world.Chance;

/** The machines, the time and the pending events of one run. Times are milliseconds. Confined to one thread. */
final class HaWorld {
    static final List<String> GUESTS = List.of("vm:100", "vm:101");
    private static final List<String> SERVICES = List.of("sim:a", "sim:b", "sim:c");

    /** The service that a strict rule keeps off the last node. */
    static final String RESTRICTED = "sim:a";

    final HaPlan plan;
    final List<String> services;
    final Chance chance;
    final List<Machine> machines = new ArrayList<>();
    final Membership membership = new Membership(this);
    final HaChecks checks = new HaChecks(this);

    /** The plugin that replaces the model of the fence agents, if any. Set before the run. */
    @Nullable
    PluginAgent fenceAgent;

    /** Creates the resource agents of a process. Set before the run. */
    Function<NodeProcess, Ports.Agents> runtimes = process -> new SimulatedAgents(this, process);

    private final PriorityQueue<Event> events =
            new PriorityQueue<>(Comparator.comparingLong(Event::at).thenComparingLong(Event::number));
    private final List<String> transcript = new ArrayList<>();
    private long now;
    private long numbers;

    private record Event(long at, long number, Runnable action) {}

    HaWorld(HaPlan plan) {
        this.plan = plan;
        this.chance = new Chance(plan.seed(), -2);
        int nodes = plan.layout().drawNodes(chance);
        this.services =
                hasGuests() ? Stream.concat(SERVICES.stream(), GUESTS.stream()).toList() : SERVICES;
        var files = Replica.initial(Operator.resources(services), Operator.rules(nodes));
        GUESTS.forEach(guest -> files.locations.put(guest, "n" + nodes));
        for (int id = 1; id <= nodes; id++) {
            machines.add(new Machine(this, id, files));
        }
    }

    boolean hasGuests() {
        return plan.faults().contains(HaFault.GUESTS);
    }

    long now() {
        return now;
    }

    /** Returns a number that was not returned before. */
    long unique() {
        return ++numbers;
    }

    void after(long millis, Runnable action) {
        events.add(new Event(now + millis, unique(), action));
    }

    /** Runs the events of that time, or until an invariant is violated. */
    void runFor(long millis) {
        long until = now + millis;
        while (checks.failure().isEmpty()) {
            var event = events.peek();
            if (event == null || event.at() > until) {
                now = until;
                return;
            }
            now = events.remove().at();
            checks.run(event.action());
        }
    }

    Machine machine(String name) {
        return machines.get(Integer.parseInt(name.substring(1)) - 1);
    }

    void note(String text) {
        if (checks.failure().isEmpty()) {
            transcript.add(now / 1000 + "." + Long.toString(1000 + now % 1000).substring(1) + " " + text);
        }
    }

    List<String> transcript() {
        return List.copyOf(transcript);
    }
}

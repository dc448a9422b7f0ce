package org.quorate.simulator.ha;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Loads.Amount;
import org.quorate.simulator.world.Chance;
import org.quorate.simulator.world.World;

/** The machines and guests of one run. A subclass supplies the clock and the membership. Times are milliseconds. Confined to one thread. */
public abstract sealed class HaWorld permits RingWorld, IdealWorld {
    public final List<Machine> machines = new ArrayList<>();
    public final Map<String, Guest> guests = new TreeMap<>();

    final NodeProcess.Options options;
    final Chance chance;
    final Documents documents = new Documents();

    /** The plugin that replaces the model of the fence agents, if any. Set before the run. */
    @Nullable
    PluginAgent fenceAgent;

    /** Creates the resource agents of a process. Set before the run. */
    Function<NodeProcess, Ports.Agents> runtimes = process -> new SimulatedAgents(this, process);

    /** Whether {@code fence.cfg} has an error, so that no device can be used. */
    boolean hasInvalidFenceFile;

    private long numbers;

    HaWorld(NodeProcess.Options options, long seed) {
        this.options = options;
        this.chance = new Chance(seed, -2);
    }

    /** Returns the machine of a node. */
    public Machine machine(String name) {
        return machines.stream()
                .filter(machine -> machine.name.equals(name))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a service. One that is not among the {@link #guests} has no load and no lock. */
    Guest guest(String id) {
        return Objects.requireNonNullElseGet(guests.get(id), () -> new Guest(id, Amount.ZERO, Amount.ZERO));
    }

    /** Returns a number that was not returned before. */
    long unique() {
        return ++numbers;
    }

    long now() {
        return nanos() / World.MILLISECOND;
    }

    /** Returns whether the rules of the scenario format apply. */
    boolean isIdeal() {
        return this instanceof IdealWorld;
    }

    /** Draws a fault that nothing has injected. */
    boolean oneIn(int times) {
        return !isIdeal() && chance.oneIn(times);
    }

    abstract long nanos();

    abstract long millis(Delay delay);

    abstract void after(long millis, Runnable action);

    /** Connects a process that is starting. */
    abstract Member join(NodeProcess process);

    /** Performs the command of a fence device. */
    abstract void switchPower(Machine victim, boolean wanted, Machine by);

    // ---- events of the machines

    abstract void poweredOn(Machine machine);

    abstract void poweredOff(Machine machine, String cause);

    abstract void proved(Machine victim, Machine by, String how);

    void processEnded(Machine machine) {}

    void watchdogExpires(Machine machine) {}

    void started(Machine machine, String service, boolean migrated) {}

    void stopKeepsFailing(NodeProcess process, String service) {}

    /** Adds a detail to the transcript, if there is one. */
    void note(String text) {}

    /** Notes that a node is about to record that a machine is off. */
    void knownToBeOff(Machine victim) {}
}

package org.quorate.simulator.ha;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.ha.control.Ports;

/** A machine: its power, its disk, its watchdog, the services that really run on it, and the node's process. */
final class Machine implements Ports.WatchdogDevice {
    static final Duration WATCHDOG_TIMEOUT = Duration.ofSeconds(6);

    /** How much of a service runs. */
    enum Extent {
        WHOLE,
        /** A part, which the monitor action reports as a failure. */
        PART,
        /** A part, which the monitor action does not notice. */
        HIDDEN_PART
    }

    final int id;
    final String name;
    final Map<String, Extent> services = new TreeMap<>();

    /** The guests for which a paused process awaits a migration. */
    final Set<String> incoming = new TreeSet<>();

    Replica files;
    long lastRing;
    Membership.Ring ring = new Membership.Ring(0, List.of());
    int expected;
    boolean hasSeenAll;

    /** Machines with the same number can reach each other. */
    int segment;

    boolean separated;

    /** Length of the chain of reboots by fence devices that led to this boot. */
    int rebootChain;

    long startsFailUntil;
    long stopsFailUntil;
    final long[] deviceFailsUntil = new long[FenceRun.LEVELS];

    private final HaWorld world;
    private Optional<NodeProcess> process = Optional.empty();
    private boolean on;
    private int boot;

    /** Identifies the watchdog's current timeout; 0 while it is stopped. */
    private long feeding;

    Machine(HaWorld world, int id, Replica files) {
        this.world = world;
        this.id = id;
        this.name = "n" + id;
        this.files = files;
    }

    Optional<NodeProcess> process() {
        return process;
    }

    boolean isOn() {
        return on;
    }

    int boot() {
        return boot;
    }

    int side() {
        return separated ? -id : segment;
    }

    void powerOn() {
        if (!on) {
            on = true;
            boot++;
            world.note(name + " boots");
            startProcessAfter(world.chance.between(2000, 8000));
        }
    }

    void powerOff(String cause) {
        if (on) {
            world.note(name + " is off: " + cause);
            on = false;
            feeding = 0;
            services.clear();
            incoming.clear();
            endProcess();
        }
    }

    /** Performs the command of a fence device. */
    void switchPower(boolean wanted, Machine by) {
        if (!wanted) {
            powerOff("fenced by " + by);
        } else if (!on) {
            world.checks.rebooted(this, by);
            powerOn();
        }
    }

    void startProcessAfter(long millis) {
        int during = boot;
        world.after(millis, () -> {
            if (on && boot == during && process.isEmpty()) {
                world.note(name + " starts its process" + (separated ? " in local mode" : ""));
                expected = world.machines.size();
                hasSeenAll = false;
                process = Optional.of(new NodeProcess(world, this));
                if (world.chance.oneIn(2)) {
                    world.membership.formAlone(this);
                }
                world.membership.changed();
            }
        });
    }

    void endProcess() {
        process = Optional.empty();
        ring = new Membership.Ring(0, List.of());
        world.membership.changed();
    }

    @Override
    public Duration timeout() {
        return WATCHDOG_TIMEOUT;
    }

    @Override
    public void start() {
        feed();
    }

    @Override
    public void feed() {
        long fed = world.unique();
        feeding = fed;
        world.after(WATCHDOG_TIMEOUT.toMillis(), () -> {
            if (feeding == fed) {
                powerOff("reset by its watchdog");
                powerOn();
            }
        });
    }

    @Override
    public void stop() {
        feeding = 0;
    }

    @Override
    public String toString() {
        return name;
    }
}

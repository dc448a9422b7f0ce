package org.quorate.simulator.ha;

import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.quorate.ha.control.Ports;
import org.quorate.ha.manager.Loads;
import org.quorate.ha.manager.Loads.Amount;

/** A machine: its power, its watchdog, the services that really run on it, and the node's process. */
public final class Machine implements Ports.WatchdogDevice {
    /** How much of a service runs. */
    enum Extent {
        WHOLE,
        /** A part, which the monitor action reports as a failure. */
        PART,
        /** A part, which the monitor action does not notice. */
        HIDDEN_PART
    }

    public final String name;

    final int id;
    final Map<String, Extent> services = new TreeMap<>();

    /** The guests for which a paused process awaits a migration. */
    final Set<String> incoming = new TreeSet<>();

    /** The capacity, and the usage without guests. */
    public Loads.Node idle = new Loads.Node(Amount.ZERO, Amount.ZERO);

    /** Machines with the same number can reach each other. */
    int segment;

    /** The machine's own copy of the files, while it is separated from the cluster. */
    Optional<Volume.Local> separated = Optional.empty();

    /** Length of the chain of reboots by fence devices that led to this boot. */
    int rebootChain;

    /** The last boot in which this machine tried to fence another one, and all devices failed. */
    int fencingFailedInBoot;

    /** The last boot in which the cold start of the {@code onboot} guests has ended. */
    int coldStartedInBoot;

    // Faults of the IdealWorld, which end with a boot.
    public boolean connected;
    public boolean writesFail;
    public boolean updatesFail;
    public boolean mayBeMaster;

    /** The operator does not switch the machine on before this time. */
    long staysOffUntil;

    long startsFailUntil;
    long stopsFailUntil;
    long watchdogFailsUntil;

    /** Whether a failing watchdog exists, so that only opening it shows the fault. */
    boolean watchdogIsBusy;

    final long[] deviceFailsUntil = new long[FenceRun.LEVELS];

    private final HaWorld world;
    private Optional<NodeProcess> process = Optional.empty();
    private boolean on;
    private int boot;

    /** Identifies the watchdog's current timeout; 0 while it is stopped. */
    private long feeding;

    Machine(HaWorld world, int id, String name) {
        this.world = world;
        this.id = id;
        this.name = name;
    }

    /** Returns the running process. */
    public Optional<NodeProcess> process() {
        return process;
    }

    /** Returns whether the machine has power. */
    public boolean isOn() {
        return on;
    }

    /** Returns how often the machine has booted. */
    public int boot() {
        return boot;
    }

    @Override
    public String toString() {
        return name;
    }

    /** Returns whether all of a service runs here. */
    public boolean runs(String service) {
        return services.get(service) == Extent.WHOLE;
    }

    boolean isSeparated() {
        return separated.isPresent();
    }

    boolean reaches(Machine other) {
        return on && other.on && segment == other.segment;
    }

    /** Boots the machine unless it is on. */
    public void powerOn() {
        if (!on) {
            on = true;
            boot++;
            world.poweredOn(this);
            startProcessAfter(world.millis(Delay.BOOT));
        }
    }

    /** Ends the process and all services at once. */
    public void powerOff(String cause) {
        if (on) {
            on = false;
            feeding = 0;
            services.clear();
            incoming.clear();
            endProcess();
            world.poweredOff(this, cause);
        }
    }

    /** Starts the process, unless the machine loses power first. */
    public void startProcessAfter(long millis) {
        int during = boot;
        Runnable start = () -> {
            if (on && boot == during && process.isEmpty()) {
                process = Optional.of(new NodeProcess(world, this));
            }
        };
        if (millis == 0) {
            start.run();
        } else {
            world.after(millis, start);
        }
    }

    void endProcess() {
        process = Optional.empty();
        world.processEnded(this);
    }

    boolean isGuarded() {
        return feeding != 0;
    }

    private void openWatchdog() throws IOException {
        if (!isGuarded() && world.now() < watchdogFailsUntil) {
            throw new IOException(watchdogIsBusy ? "the device is busy" : "the device is missing");
        }
    }

    @Override
    public Duration timeout() throws IOException {
        if (!watchdogIsBusy) {
            openWatchdog();
        }
        return world.options.settings().lease().watchdog();
    }

    @Override
    public void start() throws IOException {
        openWatchdog();
        feed();
    }

    @Override
    public void feed() {
        long fed = world.unique();
        feeding = fed;
        if (world.isIdeal()) {
            return; // IdealMember switches the machine off when its lease is over
        }
        world.after(world.options.settings().lease().watchdog().toMillis(), () -> {
            if (feeding == fed) {
                world.watchdogExpires(this);
                powerOff("reset by its watchdog");
                powerOn();
            }
        });
    }

    @Override
    public void stop() throws IOException {
        openWatchdog();
        feeding = 0;
    }
}

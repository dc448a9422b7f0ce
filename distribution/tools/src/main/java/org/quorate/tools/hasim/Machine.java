package org.quorate.tools.hasim;

import java.util.Optional;
import org.quorate.ha.control.Departure;
import org.quorate.simulator.ha.model.HaMachine;

/** A simulated machine and the node's process on it. */
final class Machine extends HaMachine<NodeProcess> {
    private static final long BOOT_SECONDS = 5;

    final Scenario.Node hardware;
    final Store store;

    boolean connected;
    boolean writesFail;
    boolean updatesFail;

    /** Cleared by {@code crm NODE stop}. */
    boolean mayBeMaster;

    private final Cluster cluster;

    Machine(Cluster cluster, String name, int id, Scenario.Node hardware) {
        super(id, name);
        this.cluster = cluster;
        this.hardware = hardware;
        this.store = new Store(cluster, this);
    }

    /** Boots the machine unless it is running, and connects it. */
    void powerOn() {
        connected = true;
        if (!on) {
            on = true;
            boot++;
            writesFail = false;
            updatesFail = false;
            mayBeMaster = true;
            process = Optional.of(new NodeProcess(cluster, this));
        }
    }

    void powerOff(String cause) {
        if (on) {
            cluster.clock.note(name, cause);
        }
        on = false;
        connected = false;
        process = Optional.empty();
        cluster.guests.values().forEach(guest -> guest.runsOn.remove(name));
    }

    /** Shuts down in order, following {@code shutdown_policy}. */
    void shutDown(boolean reboot) {
        var departure = Departure.of(cluster.files.datacenter.shutdownPolicy(), reboot);
        exit(Optional.of(departure), () -> {
            powerOff("has shut down");
            if (reboot) {
                later(() -> {
                    cluster.clock.note(name, "boots");
                    powerOn();
                });
            }
        });
    }

    /** Restarts only the process. */
    void restart() {
        exit(Optional.empty(), () -> {
            process = Optional.empty();
            later(() -> process = on ? Optional.of(new NodeProcess(cluster, this)) : process);
        });
    }

    private void exit(Optional<Departure> departure, Runnable next) {
        process.ifPresentOrElse(
                running -> running.exit(departure, next),
                () -> cluster.clock.note(name, "is not running; the command has no effect"));
    }

    /** Runs an action after the time of a boot, unless the machine was booted meanwhile. */
    private void later(Runnable action) {
        int during = boot;
        cluster.clock.after(BOOT_SECONDS, () -> {
            if (boot == during) {
                action.run();
            }
        });
    }
}

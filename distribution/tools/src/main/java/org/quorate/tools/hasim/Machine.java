package org.quorate.tools.hasim;

import java.util.Optional;
import org.quorate.ha.control.Departure;

/** A simulated machine and the node's process on it. */
final class Machine {
    private static final long BOOT_SECONDS = 5;

    final String name;
    final int id;
    final Scenario.Node hardware;

    boolean connected;
    boolean writesFail;
    boolean updatesFail;

    /** Cleared by {@code crm NODE stop}. */
    boolean mayBeMaster;

    private final Cluster cluster;
    private Optional<NodeProcess> process = Optional.empty();
    private boolean on;
    private int boot;

    Machine(Cluster cluster, String name, int id, Scenario.Node hardware) {
        this.cluster = cluster;
        this.name = name;
        this.id = id;
        this.hardware = hardware;
    }

    Optional<NodeProcess> process() {
        return process;
    }

    boolean isOn() {
        return on;
    }

    String boot() {
        return "boot" + boot;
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

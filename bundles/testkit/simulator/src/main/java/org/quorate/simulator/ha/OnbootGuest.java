package org.quorate.simulator.ha;

/** Starts a guest with {@code onboot} once in each boot, as {@code ColdStart} does, and pauses it if it belongs to another node. */
record OnbootGuest(RingWorld world, NodeProcess process) {
    /** The guest. It is on shared storage, and is no HA service. */
    static final String ID = "vm:200";

    private static final long POLL_MILLIS = 1000;

    void begin() {
        process.after(POLL_MILLIS, this::poll);
    }

    private void poll() {
        begin();
        var machine = process.machine;
        if (machine.isSeparated() || !world.node(machine).isQuorate()) {
            return;
        }
        if (!isHere() && !world.node(machine).tree().hasPendingMerge()) {
            world.takeovers.onbootGuestHasLeft(machine);
        }
        if (machine.coldStartedInBoot != machine.boot()) {
            process.store.writes.sync(error -> {
                if (error.isEmpty() && (!isHere() || mayStart())) {
                    machine.coldStartedInBoot = machine.boot();
                    start();
                }
            });
        } else if (!isHere() && !world.node(machine).tree().isMerging() && machine.services.remove(ID) != null) {
            world.note(machine + " pauses " + ID + ", which belongs to another node");
        }
    }

    private boolean isHere() {
        return process.store.location(ID).equals(process.machine.name);
    }

    private boolean mayStart() {
        return process.controller.demandStart().isEmpty();
    }

    private void start() {
        var machine = process.machine;
        if (isHere()
                && !world.node(machine).tree().isMerging()
                && machine.services.put(ID, Machine.Extent.WHOLE) == null) {
            world.note(machine + " starts " + ID);
            world.checks.startsOnboot(machine);
            world.takeovers.onbootGuestStarted(machine);
            world.started(machine, ID, false);
        }
    }

    /** Takes the guest over from a machine that is off, as an operator does. The operator heeds the warning of a manual start. */
    boolean takeOver() {
        var owner = process.store.location(ID);
        if (owner.isEmpty()
                || world.machine(owner).isOn()
                || !world.node(process.machine).isQuorate()) {
            return false;
        }
        int boot = world.machine(owner).boot();
        process.store.writes.rename(
                ClusterFiles.guestPath(ID, owner), ClusterFiles.guestPath(ID, process.machine.name), error -> {
                    if (error.isEmpty() && world.machine(owner).boot() == boot && mayStart()) {
                        world.takeovers.onbootGuestHasLeft(world.machine(owner));
                        start();
                    }
                });
        return true;
    }
}

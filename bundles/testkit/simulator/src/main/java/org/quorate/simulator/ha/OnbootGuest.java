package org.quorate.simulator.ha;

/** Starts a guest with {@code onboot} once in each boot, as {@code ColdStart} does, and pauses it if it belongs to another node. */
record OnbootGuest(RingWorld world, NodeProcess process) {
    /** The guest. It is on shared storage, and is no HA service. */
    static final String ID = "vm:200";

    private static final long POLL_MILLIS = 1000;

    /** A node pauses a guest within this time. A guest that another node has started needs longer before its first write. */
    private static final long PAUSE_MILLIS = 200;

    private static final long LAUNCH_MILLIS = 500;

    void begin() {
        process.after(POLL_MILLIS, this::poll);
        process.after(PAUSE_MILLIS, this::pauseIfStray);
    }

    private void poll() {
        process.after(POLL_MILLIS, this::poll);
        var machine = process.machine;
        if (!machine.isSeparated() && world.node(machine).isQuorate() && machine.coldStartedInBoot != machine.boot()) {
            process.store.writes.sync(error -> {
                if (error.isEmpty() && !world.node(machine).tree().isMerging() && (!isHere() || mayStart())) {
                    machine.coldStartedInBoot = machine.boot();
                    start();
                }
            });
        }
    }

    private void pauseIfStray() {
        process.after(PAUSE_MILLIS, this::pauseIfStray);
        var machine = process.machine;
        if (!machine.isSeparated()
                && !isHere()
                && !world.node(machine).tree().isReplayPending(ClusterFiles.guestPath(ID, machine.name))) {
            world.takeovers.onbootGuestHasLeft(machine);
            if (machine.services.remove(ID) != null) {
                world.note(machine + " pauses " + ID + ", which belongs to another node");
            }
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
        if (!isHere() || machine.runs(ID)) {
            return;
        }
        world.checks.startsOnboot(machine);
        process.after(LAUNCH_MILLIS, () -> {
            world.note(machine + " starts " + ID);
            machine.services.put(ID, Machine.Extent.WHOLE);
            world.takeovers.onbootGuestStarted(machine);
            world.started(machine, ID, false);
        });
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
                    world.takeovers.onbootGuestHasLeft(world.machine(owner));
                    if (error.isEmpty() && world.machine(owner).boot() == boot && mayStart()) {
                        start();
                    }
                });
        return true;
    }
}

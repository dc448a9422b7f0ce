package org.quorate.simulator.ha;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceRequest;
import org.quorate.fence.sequence.Permit;
import org.quorate.ha.control.Ports;

/** The fencing service of one process. */
record SimulatedDevices(HaWorld world, NodeProcess process) implements Ports.Devices {
    private static final String BY_WATCHDOG = "by its watchdog";

    @Override
    public void begin(String node, boolean reboot, Consumer<String> done) {
        var victim = world.machine(node);
        var action = reboot && victim.isOn() ? FenceAction.REBOOT : FenceAction.OFF;
        process.after(100, () -> {
            if (nodes().isEmpty()) {
                done.accept("no device");
            } else {
                new FenceRun(world, this, victim, action, done).begin();
            }
        });
    }

    @Override
    public void confirmPowerLoss(String node, Runnable done) {
        var victim = world.machine(node);
        process.after(100, () -> {
            if (!nodes().isEmpty() && !victim.isOn() && refusal(victim).isEmpty()) {
                NodeProcess.attempt(() -> prove(victim, process.store.catchUp(), "as its device reports it off"));
            }
            done.run();
        });
    }

    @Override
    public Set<String> nodes() {
        return world.plan.layout().hasWatchdogs()
                ? Set.of()
                : world.machines.stream().map(machine -> machine.name).collect(Collectors.toSet());
    }

    @Override
    public Optional<Ports.Proof> proof(String node) {
        return process.store.proof(node);
    }

    @Override
    public void selfFenced(String node, long version) {
        if (refusal(world.machine(node)).isEmpty()) {
            prove(world.machine(node), version, BY_WATCHDOG);
        }
    }

    /** Does what {@code fence:ack} does. */
    void acknowledge(Machine victim) {
        if (refusal(victim).isEmpty()) {
            NodeProcess.attempt(() -> prove(victim, process.store.catchUp(), "as confirmed by the operator"));
        }
    }

    Optional<String> refusal(Machine victim) {
        var ring = process.machine.ring;
        return Permit.refusal(
                new FenceRequest(victim.name, FenceAction.OFF, "root@pam", false),
                ring.quorate,
                victim == process.machine,
                ring.members.contains(victim));
    }

    void prove(Machine victim, long version, String how) {
        var proof = new Ports.Proof(process.machine.name, version, how.equals(BY_WATCHDOG));
        if (NodeProcess.attempt(() -> process.store.change(files -> files.proofs.put(victim.name, proof)))) {
            world.note(process.machine + " records that " + victim + " is fenced, " + how);
        }
    }
}

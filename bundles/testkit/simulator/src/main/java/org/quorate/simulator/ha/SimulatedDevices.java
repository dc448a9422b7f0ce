package org.quorate.simulator.ha;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.quorate.access.UserConfig;
import org.quorate.fence.FenceAction;
import org.quorate.fence.FenceRequest;
import org.quorate.fence.sequence.Permit;
import org.quorate.ha.control.Ports;
import org.quorate.tree.TreeException;

/** The fencing service of one process. */
record SimulatedDevices(HaWorld world, NodeProcess process) implements Ports.Devices {
    static final String BY_WATCHDOG = "by its watchdog";

    @Override
    public void begin(String node, boolean reboot, Consumer<String> done) {
        var victim = world.machine(node);
        var action = reboot && victim.isOn() && !world.isIdeal() ? FenceAction.REBOOT : FenceAction.OFF;
        process.after(Delay.FENCE_REQUEST, () -> {
            if (nodes().isEmpty()) {
                done.accept("no device");
            } else {
                new FenceRun(world, this, victim, action, done).begin();
            }
        });
    }

    @Override
    public void confirmPowerLoss(String node, Runnable done) {
        if (world.isIdeal()) {
            done.run(); // a scenario always waits for the fence delay
            return;
        }
        var victim = world.machine(node);
        process.after(Delay.FENCE_REQUEST, () -> {
            if (!nodes().isEmpty() && !victim.isOn() && refusal(victim).isEmpty()) {
                proveIfOff(victim, "as its device reports it off", _ -> done.run());
            } else {
                done.run();
            }
        });
    }

    @Override
    public Set<String> nodes() {
        return !world.options.devices() || !areNodesKnown()
                ? Set.of()
                : world.machines.stream().map(machine -> machine.name).collect(Collectors.toSet());
    }

    @Override
    public boolean areNodesKnown() {
        return !world.hasInvalidFenceFile;
    }

    @Override
    public Optional<Ports.Proof> proof(String node) {
        return process.store.proof(node);
    }

    @Override
    public void selfFenced(String node, long version) throws InterruptedException {
        if (refusal(world.machine(node)).isEmpty()) {
            try {
                process.store.await(done -> prove(world.machine(node), version, BY_WATCHDOG, done));
            } catch (TreeException _) {
                // the next poll tries again
            }
        }
    }

    /** Does what {@code fence:ack} does. */
    void acknowledge(Machine victim) {
        if (refusal(victim).isEmpty()) {
            prove(victim, process.store.version(), "as confirmed by the operator", _ -> {});
        }
    }

    /** Reads the version before the power state, so that the proof cannot cover the claims of a later boot. */
    private void proveIfOff(Machine victim, String how, Writes.Done done) {
        process.store.writes.sync(error -> {
            if (error.isEmpty() && !victim.isOn()) {
                prove(victim, process.store.version(), how, done);
            } else {
                done.accept(error);
            }
        });
    }

    Optional<String> refusal(Machine victim) {
        var partition = process.member.partition();
        return Permit.refusal(
                new FenceRequest(victim.name, FenceAction.OFF, UserConfig.AUTOMATIC, false),
                partition.quorate(),
                victim == process.machine,
                partition.nodes().stream().anyMatch(node -> node.id() == victim.id && node.member()));
    }

    void prove(Machine victim, long version, String how, Writes.Done done) {
        var proof = new Ports.Proof(process.machine.name, version, how.equals(BY_WATCHDOG));
        if (!proof.byWatchdog()) {
            world.knownToBeOff(victim); // the record takes effect before it is acknowledged
        }
        process.store.record(victim.name, proof, error -> {
            if (error.isEmpty()) {
                world.proved(victim, process.machine, how);
            }
            done.accept(error);
        });
    }
}

package org.quorate.tools.hasim;

import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.quorate.ha.control.Ports;
import org.quorate.simulator.ha.model.SimulatedStore;

/** The fence devices. They always work, and never switch a machine on again. */
record PowerSwitches(Cluster cluster, String self) implements Ports.Devices {
    @Override
    public void begin(String node, boolean reboot, Consumer<String> done) {
        cluster.clock.after(0, () -> {
            cluster.machine(node).powerOff("is switched off by its fence device");
            prove(node, new Ports.Proof(self, cluster.files.version));
            done.accept("");
        });
    }

    @Override
    public Set<String> nodes() {
        return cluster.machines.keySet();
    }

    @Override
    public Optional<Ports.Proof> proof(String node) {
        return cluster.store().proof(node);
    }

    @Override
    public void selfFenced(String node, long version) {
        prove(node, new Ports.Proof(self, version, true));
    }

    private void prove(String node, Ports.Proof proof) {
        cluster.files.put(SimulatedStore.PROOFS + node, proof);
        cluster.clock.note(self, "has fenced " + node);
    }
}

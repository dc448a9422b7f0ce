package org.quorate.tools.hasim;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.TreeMap;
import org.quorate.ha.config.Scheduling;
import org.quorate.ha.manager.Plan;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.simulator.ha.model.SimulatedStore;
import org.quorate.simulator.ha.model.SimulatedStore.File;

/** The content of the simulated cluster file system. */
final class SharedFiles {
    final TreeMap<String, File> byPath = new TreeMap<>();
    final DatacenterConfig datacenter;
    final Scheduling scheduling;

    long version;

    SharedFiles(Scenario.Texts texts, Plan plan) {
        this.datacenter = DatacenterConfig.parse(texts.datacenter().getBytes(UTF_8));
        this.scheduling = Scheduling.of(datacenter);
        put(SimulatedStore.PLAN, new SimulatedStore.ManagerStatus(plan, ""));
        put(SimulatedStore.RESOURCES, texts.resources());
        put(SimulatedStore.RULES, texts.rules());
        put(SimulatedStore.GROUPS, texts.groups());
        byPath.values().removeIf(file -> file.value().equals("")); // absent from the scenario
    }

    /** Replaces a file atomically, with or without quorum. */
    void put(String path, Object value) {
        version++;
        byPath.put(path, new File(path, value, version, version));
    }
}

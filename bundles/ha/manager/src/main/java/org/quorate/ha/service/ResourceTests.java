package org.quorate.ha.service;

import java.util.HashMap;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.containment.PluginFaultException;
import org.quorate.gate.FunctionTests;
import org.quorate.ha.HaRefusedException;
import org.quorate.ha.RequestedState;
import org.quorate.ha.config.ResourceConfig;
import org.quorate.ha.config.ResourcesFile;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.tree.ClusterTree;

/** Validates the options of each HA resource against its runtime, and probes a few resources of each type. */
@Component
public final class ResourceTests implements FunctionTests {
    /** More than one, because a resource that already fails proves nothing. */
    private static final int PROBES_PER_TYPE = 4;

    private final Demands demands;
    private final HaFiles files;

    /** Called by the component runtime. */
    @Activate
    public ResourceTests(@Reference Demands demands, @Reference ClusterTree tree) {
        this.demands = demands;
        this.files = new HaFiles(tree);
    }

    @Override
    public void run(Round round) throws HaRefusedException, InterruptedException {
        if (!demands.isConfigured(Subsystem.HA)) {
            return;
        }
        var runtimes = demands.find(ResourceManager.class)
                .orElseThrow(() -> new HaRefusedException("the HA manager is not running"))
                .runtimes();
        var probed = new HashMap<String, Integer>();
        for (var service : ResourcesFile.parse(files.resourcesText()).values()) {
            if (service.error().isEmpty() && service.requested() != RequestedState.IGNORED) {
                round.validate("HA resource " + service.id(), () -> validate(runtimes, service));
                if (probed.merge(service.type(), 1, Integer::sum) <= PROBES_PER_TYPE) {
                    round.probe("the probe of HA resource " + service.id(), () -> runtimes.probe(service));
                }
            }
        }
    }

    private static Optional<String> validate(Runtimes runtimes, ResourceConfig service)
            throws PluginFaultException, InterruptedException {
        return runtimes.validate(service).stream()
                .map(GuardedRuntime.Problem::message)
                .findFirst();
    }
}

package org.quorate.storage.service;

import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.gate.FunctionTests;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.storage.StorageException;
import org.quorate.storage.Storages;
import org.quorate.tree.ClusterTree;

/** Queries the status of each storage of this node, without mounting it. */
@Component
public final class StorageTests implements FunctionTests {
    private final Demands demands;
    private final Definitions definitions;

    /** Called by the component runtime. */
    @Activate
    public StorageTests(@Reference Demands demands, @Reference ClusterTree tree, @Reference NodeIdentity identity) {
        this.demands = demands;
        this.definitions = new Definitions(tree, identity.name());
    }

    @Override
    public void run(Round round) throws StorageException {
        if (!demands.isConfigured(Subsystem.STORAGE)) {
            return;
        }
        var storages = demands.find(Storages.class)
                .orElseThrow(() -> new StorageException("the storage service is not running"));
        for (var storage : definitions.config().storages()) {
            if (storage.isOn(definitions.node())) {
                round.probe("storage " + storage.id(), () -> problem(storages, storage.id()));
            }
        }
    }

    private static Optional<String> problem(Storages storages, String id)
            throws StorageException, InterruptedException {
        return storages.status(id::equals, false).stream()
                .flatMap(status -> status.problem().stream())
                .findFirst();
    }
}

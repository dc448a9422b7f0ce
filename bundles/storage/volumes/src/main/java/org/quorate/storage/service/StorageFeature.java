package org.quorate.storage.service;

import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.node.mode.FeatureUsage;

/** Keeps the feature {@code storage} enabled while this node needs it. */
@Component
public final class StorageFeature implements FeatureUsage {
    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public StorageFeature(@Reference Demands demands) {
        this.demands = demands;
    }

    @Override
    public Optional<String> reason() {
        return demands.usage(Subsystem.STORAGE);
    }
}

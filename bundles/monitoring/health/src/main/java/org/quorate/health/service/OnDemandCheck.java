package org.quorate.health.service;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.health.Finding;
import org.quorate.node.demand.Demands;
import org.quorate.spi.health.HealthCheck;

/** Represents a check of a feature. It passes, without activating the feature, until that is configured. One run at a time. */
final class OnDemandCheck implements HealthCheck {
    private final Demands demands;
    private final Map<String, ?> properties;
    private Optional<HealthCheck> target = Optional.empty();

    OnDemandCheck(Demands demands, Map<String, ?> properties) {
        this.demands = demands;
        this.properties = properties;
    }

    @Override
    public List<Finding> check() {
        if (target.isEmpty()) {
            target = demands.ifConfigured(HealthCheck.class, properties);
        }
        return target.isEmpty() ? List.of() : target.get().check();
    }
}

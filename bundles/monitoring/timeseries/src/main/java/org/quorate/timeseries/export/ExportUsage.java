package org.quorate.timeseries.export;

import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.node.demand.Demands;
import org.quorate.node.mode.FeatureUsage;
import org.quorate.tree.ClusterTree;

/** Keeps the time series enabled while metric servers are configured. */
@Component
public final class ExportUsage implements FeatureUsage {
    private final Demands demands;

    /** Called by the component runtime. */
    @Activate
    public ExportUsage(@Reference Demands demands) {
        this.demands = demands;
    }

    @Override
    public Optional<String> reason() {
        var files = demands.find(ClusterTree.class).orElse(null);
        if (files == null) {
            return Optional.of(StatusConfig.FILE + " cannot be read; try again when the cluster file system runs");
        }
        var ids = Exporter.configured(files).stream().map(MetricServer::id).toList();
        return ids.isEmpty()
                ? Optional.empty()
                : Optional.of("metric servers are configured (" + String.join(", ", ids)
                        + "); remove or disable them in " + StatusConfig.FILE);
    }
}

package org.quorate.timeseries.export;

import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.quorate.node.mode.FeatureUsage;
import org.quorate.tree.ClusterTree;

/** Keeps the time series enabled while metric servers are configured. */
@Component
public final class ExportUsage implements FeatureUsage {
    @Reference(
            cardinality = ReferenceCardinality.OPTIONAL,
            policy = ReferencePolicy.DYNAMIC,
            policyOption = ReferencePolicyOption.GREEDY)
    private volatile @Nullable ClusterTree tree;

    @Override
    public Optional<String> reason() {
        var files = tree;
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

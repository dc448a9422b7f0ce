package org.quorate.metrics.sources;

import java.util.HashMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.ring.ClusterLinks;
import org.quorate.ring.LinkMatrix;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Compares what the two ends of each link report. */
@Component
public final class ConnectivityMetrics implements MetricSource {
    private final ClusterLinks links;

    private record Direction(int from, int to, int link) {}

    /** Created by the component runtime. */
    @Activate
    public ConnectivityMetrics(@Reference ClusterLinks links) {
        this.links = links;
    }

    @Override
    public void collect(MetricSink sink) {
        var cells = new HashMap<Direction, LinkMatrix.Cell>();
        for (var row : links.matrix().rows()) {
            row.cells().stream()
                    .filter(LinkMatrix.Cell::measured)
                    .forEach(cell -> cells.put(new Direction(row.nodeId(), cell.nodeId(), cell.link()), cell));
        }
        if (cells.isEmpty()) {
            return;
        }
        boolean asymmetric = cells.entrySet().stream().anyMatch(entry -> {
            var cell = entry.getValue();
            var back = cells.get(new Direction(cell.nodeId(), entry.getKey().from(), cell.link()));
            return !cell.connected() && (cell.heard() || (back != null && back.connected()));
        });
        sink.flag(
                "quorate_connectivity_asymmetric",
                "Whether a link between any two members works in one direction only.",
                asymmetric);
    }
}

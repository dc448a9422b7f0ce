package org.quorate.metrics.sources;

import java.util.Locale;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.ha.HighAvailability;
import org.quorate.ha.ServiceState;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Reports the HA state as this node knows it. */
@Component
public final class HaMetrics implements MetricSource {
    private final HighAvailability ha;
    private final NodeIdentity self;

    /** Created by the component runtime. */
    @Activate
    public HaMetrics(@Reference HighAvailability ha, @Reference NodeIdentity self) {
        this.ha = ha;
        this.self = self;
    }

    @Override
    public void collect(MetricSink sink) {
        var status = ha.status();
        sink.flag(
                "quorate_ha_master",
                "Whether this node is the HA master.",
                status.master().equals(self.name()));
        for (var state : ServiceState.values()) {
            long count = status.services().stream()
                    .filter(service -> service.state() == state)
                    .count();
            sink.gauge(
                    "quorate_ha_resources",
                    "HA services in each state.",
                    (double) count,
                    "state",
                    state.name().toLowerCase(Locale.ROOT));
        }
    }
}

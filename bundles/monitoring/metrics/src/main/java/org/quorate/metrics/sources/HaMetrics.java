package org.quorate.metrics.sources;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.ha.HaStatus;
import org.quorate.ha.HighAvailability;
import org.quorate.ha.ServiceState;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Demands;
import org.quorate.node.demand.Subsystem;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;

/** Reports the HA state as this node knows it. */
@Component(reference = @Reference(name = "ha", service = HighAvailability.class))
public final class HaMetrics implements MetricSource {
    private final Demands demands;
    private final NodeIdentity self;

    /** Created by the component runtime. */
    @Activate
    public HaMetrics(@Reference Demands demands, @Reference NodeIdentity self) {
        this.demands = demands;
        this.self = self;
    }

    /** Reports the series of the HA bundle while HA is not configured. */
    public static void collectIdleManager(MetricSink sink) {
        sink.flag("quorate_watchdog_armed", "Whether the watchdog is running.", false);
        sink.flag("quorate_ha_cold_start_waiting", "Whether startup fencing keeps services from starting.", false);
    }

    @Override
    public void collect(MetricSink sink) {
        var ha = demands.isConfigured(Subsystem.HA)
                ? demands.find(HighAvailability.class)
                : Optional.<HighAvailability>empty();
        var status = ha.map(HighAvailability::status).orElse(new HaStatus("", List.of(), List.of(), ""));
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
                    "HA services of the cluster in each state.",
                    (double) count,
                    "state",
                    state.name().toLowerCase(Locale.ROOT));
        }
    }
}

package org.quorate.ha.service;

import org.quorate.ha.control.Controller;
import org.quorate.spi.metrics.MetricSink;

/** Reports the watchdog and startup fencing, which the public status does not show. */
final class SafetyMetrics {
    private SafetyMetrics() {}

    static void collect(Controller controller, MetricSink sink) {
        var margin = controller.leaseMargin();
        sink.flag("quorate_watchdog_armed", "Whether the watchdog is running.", margin.isPresent());
        margin.ifPresent(left -> sink.gauge(
                "quorate_watchdog_margin_seconds",
                "While the watchdog runs: time until this node stops its services, unless its lease is renewed.",
                left.toMillis() / 1e3));
        sink.flag(
                "quorate_ha_cold_start_waiting",
                "Whether startup fencing keeps services from starting.",
                controller.awaitsStartupFencing());
    }
}

package org.quorate.ha.service;

import java.time.Duration;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Health;
import org.quorate.health.Severity;
import org.quorate.node.demand.OnDemand;
import org.quorate.node.demand.Subsystem;
import org.quorate.spi.health.HealthCheck;

/** Checks that an armed watchdog is being fed. */
@Component(property = {HealthCheck.NAME + "=watchdog", HealthCheck.TAGS + "=" + Health.LIVE})
@OnDemand(Subsystem.HA)
public final class WatchdogCheck implements HealthCheck {
    /** The watchdog is fed once a second, and a plugin's call may take three. */
    private static final Duration MAX_UNFED = Duration.ofSeconds(5);

    private final ResourceManager manager;

    /** Creates the check. */
    @Activate
    public WatchdogCheck(@Reference ResourceManager manager) {
        this.manager = manager;
    }

    @Override
    public List<Finding> check() {
        return manager.watchdogDevice()
                .filter(device -> device.unfedFor(System.nanoTime()).compareTo(MAX_UNFED) > 0)
                .map(
                        _ -> List.of(
                                Finding.ofNode(
                                        Severity.CRITICAL,
                                        "the watchdog is armed but is not being fed, so it will reset the machine",
                                        "see the node's log: either the device fails, or the node is isolated and cannot stop a service")))
                .orElse(List.of());
    }
}

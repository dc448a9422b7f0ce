package org.quorate.netcheck.cluster;

import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.health.Finding;
import org.quorate.netcheck.host.Bonds;
import org.quorate.spi.health.HealthCheck;

/** Reports bonds that are unsuitable for the ring. */
@Component(property = HealthCheck.NAME + "=bonds")
public final class BondCheck implements HealthCheck {
    /** A bridge has a port for each guest, and each of them is examined. */
    private static final long INTERVAL_NANOS = Duration.ofSeconds(30).toNanos();

    private final ActiveConfiguration configuration;

    // Guarded by this.
    private List<Finding> findings = List.of();
    private long dueNanos = System.nanoTime();

    /** Creates the check. */
    @Activate
    public BondCheck(@Reference ActiveConfiguration configuration) {
        this.configuration = configuration;
    }

    @Override
    public synchronized List<Finding> check() {
        if (System.nanoTime() - dueNanos >= 0) {
            var addresses = configuration.members().local().addresses().values().stream()
                    .map(InetSocketAddress::getAddress)
                    .toList();
            findings = Bonds.ofMachine().health(addresses);
            dueNanos = System.nanoTime() + INTERVAL_NANOS;
        }
        return findings;
    }
}

package org.quorate.health.checks;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.KnownNodes;
import org.quorate.config.LocalAddresses;
import org.quorate.config.LocalAddresses.InterfaceAddress;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.spi.health.HealthCheck;

/** Reports a host name without a usable address, unless the machine has only the networks of its links. */
@Component(property = HealthCheck.NAME + "=host-name")
public final class HostNameCheck implements HealthCheck {
    /** Listing the interfaces of a node with many guests is expensive. */
    private static final long INTERVAL_NANOS = Duration.ofMinutes(1).toNanos();

    private final KnownNodes nodes;

    // Guarded by this.
    private List<InterfaceAddress> interfaces = List.of();
    private long dueNanos = System.nanoTime();

    /** Creates the check. */
    @Activate
    public HostNameCheck(@Reference KnownNodes nodes) {
        this.nodes = nodes;
    }

    @Override
    public synchronized List<Finding> check() {
        if (!nodes.lacksHostAddress()) {
            return List.of();
        }
        if (System.nanoTime() - dueNanos >= 0) {
            interfaces = LocalAddresses.system().interfaces();
            dueNanos = System.nanoTime() + INTERVAL_NANOS;
        }
        var links = nodes.members().local().addresses().values().stream()
                .map(InetSocketAddress::getAddress)
                .toList();
        return findings(links, interfaces);
    }

    static List<Finding> findings(List<InetAddress> links, List<InterfaceAddress> interfaces) {
        boolean hasOtherNetwork = interfaces.stream()
                .filter(each ->
                        !each.address().isLoopbackAddress() && !each.address().isLinkLocalAddress())
                .map(each -> new Subnet(each.address(), each.prefixLength()))
                .anyMatch(subnet -> links.stream().noneMatch(subnet::contains));
        return hasOtherNetwork
                ? List.of(Finding.ofNode(
                        Severity.WARNING,
                        "the host name resolves only to loopback, or to no address of this machine, so migrations and the"
                                + " firewall's local_network use the first link, "
                                + links.getFirst().getHostAddress(),
                        "give the host name the management address in /etc/hosts, and run config:reload"))
                : List.of();
    }
}

package org.quorate.health.checks;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.KnownNodes;
import org.quorate.config.LocalAddresses.InterfaceAddress;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.spi.health.HealthCheck;

/** Reports a host name without a usable address, unless the machine has only the networks of its links. */
@Component(property = HealthCheck.NAME + "=host-name")
public final class HostNameCheck implements HealthCheck {
    private final KnownNodes nodes;
    private final CachedInterfaces interfaces = new CachedInterfaces();

    /** Creates the check. */
    @Activate
    public HostNameCheck(@Reference KnownNodes nodes) {
        this.nodes = nodes;
    }

    @Override
    public List<Finding> check() {
        if (!nodes.lacksHostAddress()) {
            return List.of();
        }
        var links = nodes.members().local().addresses().values().stream()
                .map(InetSocketAddress::getAddress)
                .toList();
        return findings(links, interfaces.addresses());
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
                        "at the last start or 'quorate config reload', the host name resolved only to loopback or to addresses that"
                                + " this machine lacks, so migrations and the firewall's local_network fall back to the first link, "
                                + links.getFirst().getHostAddress(),
                        "give the host name the management address in /etc/hosts, and run 'quorate config reload'"))
                : List.of();
    }
}

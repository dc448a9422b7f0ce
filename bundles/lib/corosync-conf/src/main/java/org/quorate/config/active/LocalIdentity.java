package org.quorate.config.active;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.osgi.framework.BundleContext;
import org.osgi.framework.ServiceRegistration;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ClusterMembers.ResolvedNode;
import org.quorate.config.KnownNodes;
import org.quorate.config.LocalAddresses;
import org.quorate.config.LocalAddresses.InterfaceAddress;
import org.quorate.node.NodeHome;
import org.quorate.node.NodeIdentity;

/** Registers who a node is that is in no cluster: node 0, named as it was told at its start, else as its machine. */
@Component(
        service = {},
        immediate = true)
public final class LocalIdentity {
    /** Framework property. */
    private static final String ADDRESS = "quorate.address";

    private static final String LOCAL = "(" + NodeHome.ENGINE + "=" + NodeHome.LOCAL + ")";

    private final ServiceRegistration<NodeIdentity> identity;
    private final ServiceRegistration<KnownNodes> nodes;

    private record Alone(ClusterMembers members) implements KnownNodes {
        @Override
        public Optional<String> clusterName() {
            return Optional.empty();
        }
    }

    /** Asks the machine for its name and its addresses. */
    @Activate
    public LocalIdentity(BundleContext context, @Reference(target = LOCAL) NodeHome home) {
        var self = new NodeIdentity(0, home.name().orElseGet(LocalIdentity::machine));
        identity = context.registerService(NodeIdentity.class, self, null);
        var addresses = new TreeMap<>(Map.of(0, new InetSocketAddress(address(context), 0)));
        var node = new ResolvedNode(self.nodeId(), self.name(), 1, addresses);
        nodes = context.registerService(
                KnownNodes.class, new Alone(new ClusterMembers(self.nodeId(), List.of(node))), null);
    }

    private static String machine() {
        try {
            return InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return "localhost";
        }
    }

    /** Returns the address of its servers, else that of the host name, else any that other machines can reach. */
    private static InetAddress address(BundleContext context) {
        var given = context.getProperty(ADDRESS);
        if (given != null) {
            return InetAddress.ofLiteral(given);
        }
        var host = HostAddresses.system();
        host.resolve();
        return host.usable().orElseGet(LocalIdentity::anyAddress);
    }

    private static InetAddress anyAddress() {
        return LocalAddresses.system().interfaces().stream()
                .map(InterfaceAddress::address)
                .filter(address -> !address.isLoopbackAddress() && !address.isLinkLocalAddress())
                .min(Comparator.comparingInt(address -> address.getAddress().length))
                .orElseGet(InetAddress::getLoopbackAddress);
    }

    @Deactivate
    void close() {
        nodes.unregister();
        identity.unregister();
    }
}

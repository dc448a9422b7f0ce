package org.quorate.health.checks;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.health.Finding;
import org.quorate.inventory.NodeDirectory;
import org.quorate.pve.view.ClusterView;
import org.quorate.spi.health.HealthCheck;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reports migration, replication and storage traffic on the ring's network. {@link SharedNetwork} has the rules. */
@Component(property = HealthCheck.NAME + "=ring-network")
public final class SharedNetworkCheck implements HealthCheck {
    /** The interval between lookups of a name. */
    private static final long CACHE_NANOS = Duration.ofMinutes(1).toNanos();

    private final ActiveConfiguration configuration;
    private final NodeDirectory nodes;
    private final ClusterTree tree;
    private final CachedInterfaces interfaces = new CachedInterfaces();
    private final Map<String, List<InetAddress>> resolved = new ConcurrentHashMap<>();
    private final Set<String> requested = ConcurrentHashMap.newKeySet();
    private volatile long cachedNanos = System.nanoTime();

    /** Creates the check. */
    @Activate
    public SharedNetworkCheck(
            @Reference ActiveConfiguration configuration, @Reference NodeDirectory nodes, @Reference ClusterTree tree) {
        this.configuration = configuration;
        this.nodes = nodes;
        this.tree = tree;
    }

    @Override
    public List<Finding> check() {
        if (System.nanoTime() - cachedNanos > CACHE_NANOS) {
            cachedNanos = System.nanoTime();
            requested.clear();
        }
        var members = configuration.members();
        var network = new SharedNetwork(this::files, this::hasEntries, interfaces::addresses, this::resolve);
        return nodes.find(members.local().name())
                .flatMap(node -> Subnet.literal(node.address()))
                .map(management ->
                        network.findings(members, configuration.cluster().totem(), management))
                .orElse(List.of());
    }

    private boolean hasEntries(String directory) {
        try {
            return !tree.list(tree.entry(directory).inode()).isEmpty();
        } catch (TreeException _) {
            return false;
        }
    }

    private SharedNetwork.Files files() {
        var view = ClusterView.of(tree);
        return new SharedNetwork.Files(view.storages(), view.datacenter(), view.replication());
    }

    /** Returns the last known addresses of a server. A name is looked up in the background, because that may block. */
    private List<InetAddress> resolve(String host) {
        var literal = Subnet.literal(host);
        if (literal.isEmpty() && requested.add(host)) {
            Thread.ofVirtual().name("quorate-health-lookup").start(Supervised.logged(() -> lookUp(host)));
        }
        return literal.map(List::of).orElseGet(() -> resolved.getOrDefault(host, List.of()));
    }

    private void lookUp(String host) {
        try {
            resolved.put(host, List.of(InetAddress.getAllByName(host)));
        } catch (UnknownHostException _) {
            resolved.remove(host);
        }
    }
}

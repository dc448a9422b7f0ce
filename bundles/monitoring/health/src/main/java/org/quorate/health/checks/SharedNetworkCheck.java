package org.quorate.health.checks;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.config.ActiveConfiguration;
import org.quorate.health.Finding;
import org.quorate.inventory.NodeDirectory;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.StorageConfig;
import org.quorate.spi.health.HealthCheck;
import org.quorate.threads.Supervised;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Reports migration, replication and storage traffic on the ring's network. {@link RingTraffic} has the rules. */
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
        var self = members.local();
        var totem = configuration.cluster().totem();
        var active = new TreeMap<Integer, Subnet>();
        for (var link : activeLinks(self.addresses().keySet(), totem.linkMode(), totem.options())) {
            Optional.ofNullable(self.addresses().get(link))
                    .map(InetSocketAddress::getAddress)
                    .filter(address -> !address.isLoopbackAddress())
                    .flatMap(this::subnet)
                    .ifPresent(subnet -> active.put(link, subnet));
        }
        var management = nodes.find(self.name()).flatMap(node -> Subnet.literal(node.address()));
        if (members.nodes().size() < 2 || active.isEmpty() || management.isEmpty()) {
            return List.of();
        }
        var local = self.addresses().values().stream()
                .map(InetSocketAddress::getAddress)
                .toList();
        var traffic = new RingTraffic(active, local, management.get());
        var storages = StorageConfig.parse(read(StorageConfig.FILE)).storages().stream()
                .filter(storage ->
                        storage.isOn(self.name()) && !storage.section().isSet("disable"))
                .toList();
        return Stream.concat(
                        transfers(traffic, self.name()).stream(), traffic.ofStorages(storages, this::resolve).stream())
                .toList();
    }

    /** Returns the links that carry the ring while all links work. */
    static List<Integer> activeLinks(Collection<Integer> links, String mode, Map<String, String> options) {
        var preferred = links.stream()
                .sorted(Comparator.comparingInt((Integer link) -> -Integer.parseInt(
                                options.getOrDefault("interface." + link + ".knet_link_priority", "1")))
                        .thenComparing(Comparator.naturalOrder()));
        return preferred.limit(mode.equals("passive") ? 1 : links.size()).toList();
    }

    private List<Finding> transfers(RingTraffic traffic, String node) {
        var options = DatacenterConfig.parse(read(DatacenterConfig.FILE));
        var migration = options.migrationNetwork().flatMap(Subnet::parse);
        var replication = options.replicationNetwork().flatMap(Subnet::parse);
        var kinds = new ArrayList<String>();
        if (migration.isPresent()
                || hasEntries("nodes/" + node + "/qemu-server")
                || hasEntries("nodes/" + node + "/lxc")) {
            kinds.add("migration");
            if (replication.isEmpty()
                    && ReplicationConfig.parse(read(ReplicationConfig.FILE)).jobs().stream()
                            .anyMatch(ReplicationConfig.Job::isEnabled)) {
                kinds.add("replication");
            }
        }
        var findings = new ArrayList<>(traffic.ofTransfers(kinds, migration));
        if (replication.isPresent()) {
            findings.addAll(traffic.ofTransfers(List.of("replication"), replication));
        }
        return findings;
    }

    private boolean hasEntries(String directory) {
        try {
            return !tree.list(tree.entry(directory).inode()).isEmpty();
        } catch (TreeException _) {
            return false;
        }
    }

    private byte[] read(String file) {
        try {
            return tree.content(file);
        } catch (TreeException _) {
            return new byte[0];
        }
    }

    /** Returns empty if the address is not configured; the check of the links reports that. */
    private Optional<Subnet> subnet(InetAddress address) {
        return interfaces.addresses().stream()
                .filter(bound -> bound.address().equals(address))
                .map(bound -> new Subnet(address, bound.prefixLength()))
                .findFirst();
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

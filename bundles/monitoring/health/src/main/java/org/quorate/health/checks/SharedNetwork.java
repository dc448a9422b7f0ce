package org.quorate.health.checks;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.quorate.config.ClusterMembers;
import org.quorate.config.LocalAddresses.InterfaceAddress;
import org.quorate.config.TotemOptions;
import org.quorate.health.Finding;
import org.quorate.pve.formats.DatacenterConfig;
import org.quorate.pve.formats.ReplicationConfig;
import org.quorate.pve.formats.StorageConfig;

/**
 * Derives a node's bulk traffic from the cluster's files, and applies the rules of {@link RingTraffic}.
 *
 * @param files returns the cluster's files, which are needed only on a network with other nodes
 * @param hasEntries tests whether a directory exists and is not empty
 * @param resolver returns the addresses of a storage server
 */
record SharedNetwork(
        Supplier<Files> files,
        Predicate<String> hasEntries,
        Supplier<List<InterfaceAddress>> interfaces,
        Function<String, List<InetAddress>> resolver) {
    record Files(StorageConfig storages, DatacenterConfig options, ReplicationConfig replication) {}

    /** Takes a function that returns the content of a file, or no bytes if it does not exist. */
    SharedNetwork(
            Function<String, byte[]> content,
            Predicate<String> hasEntries,
            Supplier<List<InterfaceAddress>> interfaces,
            Function<String, List<InetAddress>> resolver) {
        this(
                () -> new Files(
                        StorageConfig.parse(content.apply(StorageConfig.FILE)),
                        DatacenterConfig.parse(content.apply(DatacenterConfig.FILE)),
                        ReplicationConfig.parse(content.apply(ReplicationConfig.FILE))),
                hasEntries,
                interfaces,
                resolver);
    }

    List<Finding> findings(ClusterMembers members, TotemOptions totem, InetAddress management) {
        var self = members.local();
        var active = new TreeMap<Integer, Subnet>();
        for (var link : activeLinks(self.addresses().keySet(), totem.linkMode(), totem.options())) {
            Optional.ofNullable(self.addresses().get(link))
                    .map(InetSocketAddress::getAddress)
                    .filter(address -> !address.isLoopbackAddress())
                    .flatMap(this::subnet)
                    .ifPresent(subnet -> active.put(link, subnet));
        }
        if (members.nodes().size() < 2 || active.isEmpty()) {
            return List.of();
        }
        var local = self.addresses().values().stream()
                .map(InetSocketAddress::getAddress)
                .toList();
        var traffic = new RingTraffic(active, local, management);
        var storages = files.get().storages().storages().stream()
                .filter(storage ->
                        storage.isOn(self.name()) && !storage.section().isSet("disable"))
                .toList();
        return Stream.concat(transfers(traffic, self.name()).stream(), traffic.ofStorages(storages, resolver).stream())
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
        var options = files.get().options();
        var migration = options.migrationNetwork().flatMap(Subnet::parse);
        var replication = options.replicationNetwork().flatMap(Subnet::parse);
        var kinds = new ArrayList<String>();
        if (migration.isPresent()
                || hasEntries.test("nodes/" + node + "/qemu-server")
                || hasEntries.test("nodes/" + node + "/lxc")) {
            kinds.add("migration");
            if (replication.isEmpty()
                    && files.get().replication().jobs().stream().anyMatch(ReplicationConfig.Job::isEnabled)) {
                kinds.add("replication");
            }
        }
        var findings = new ArrayList<>(traffic.ofTransfers(kinds, migration));
        if (replication.isPresent()) {
            findings.addAll(traffic.ofTransfers(List.of("replication"), replication));
        }
        return findings;
    }

    /** Returns empty if the address is not configured; the check of the links reports that. */
    private Optional<Subnet> subnet(InetAddress address) {
        return interfaces.get().stream()
                .filter(bound -> bound.address().equals(address))
                .map(bound -> new Subnet(address, bound.prefixLength()))
                .findFirst();
    }
}

package org.quorate.firewall.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.KnownNodes;
import org.quorate.firewall.rules.Addresses;
import org.quorate.firewall.rules.Site;
import org.quorate.pve.edit.FirewallPaths;
import org.quorate.pve.formats.FirewallFile;
import org.quorate.pve.view.DirectoryIndex;
import org.quorate.pve.view.ParsedFile;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeWatch;

/** Collects the inputs of the compiler from the cluster file system, corosync.conf and the machine. Thread safe. */
final class Sources {
    private static final String DIRECTORY = "firewall";
    private static final Pattern MIGRATION_NETWORK =
            Pattern.compile("(?m)^\\s*(?:migration|replication)\\s*:.*\\bnetwork=([^,\\s]+)");

    private final ClusterTree tree;
    private final KnownNodes nodes;
    private final List<Integer> apiPorts;
    private final List<Integer> shellPorts;
    private final ParsedFile<Boolean> enabled = new ParsedFile<>(FirewallFile.CLUSTER, FirewallFile::isEnabled);
    private final DirectoryIndex<Directory> directory = new DirectoryIndex<>(
            DIRECTORY,
            path -> path.endsWith(".fw") && path.lastIndexOf('/') == DIRECTORY.length(),
            new Directory(Map.of(), Set.of()),
            Directory::with);
    private volatile @Nullable Numbers numbers;

    /** The content of the guests' files, and the paths of the files in the same directory that the firewall ignores. */
    private record Directory(Map<Long, String> guests, Set<String> ignored) {
        Directory with(List<DirectoryIndex.Change> changes) {
            var nextGuests = new HashMap<>(guests);
            var nextIgnored = new HashSet<>(ignored);
            for (var change : changes) {
                var text = change.file().map(file -> new String(file.content(), UTF_8));
                FirewallFile.guestOf(change.path())
                        .ifPresent(guest -> nextGuests.compute(guest, (_, _) -> text.orElse(null)));
                nextIgnored.remove(change.path());
                if (text.isPresent() && !FirewallFile.isFirewall(change.path())) {
                    nextIgnored.add(change.path());
                }
            }
            return new Directory(Collections.unmodifiableMap(nextGuests), nextIgnored);
        }
    }

    private record Numbers(Map<String, Integer> services, Map<String, Integer> protocols) {}

    /** Takes the node's {@code --rest} and {@code --ssh}, each {@code [ADDRESS:]PORT}. */
    Sources(ClusterTree tree, KnownNodes nodes, @Nullable String rest, @Nullable String ssh) {
        this.tree = tree;
        this.nodes = nodes;
        apiPorts = port(rest);
        shellPorts = port(ssh);
    }

    private static List<Integer> port(@Nullable String listen) {
        var port = listen == null ? "" : listen.substring(listen.lastIndexOf(':') + 1);
        return port.matches("[1-9][0-9]{0,4}") ? List.of(Integer.valueOf(port)) : List.of();
    }

    /** Returns the content of a file; empty if it does not exist. */
    String text(String path) throws IOException {
        try {
            return new String(tree.content(path), UTF_8);
        } catch (TreeException e) {
            if (e.error() == TreeError.ENOENT || e.error() == TreeError.ENOTDIR) {
                return "";
            }
            throw new IOException("cannot read " + path + ": " + e.getMessage(), e);
        }
    }

    /** Watches the files from which rules are compiled. The callback must not block. */
    List<TreeWatch> watch(Runnable onChange) {
        return Stream.of("firewall", hostFile(), "datacenter.cfg")
                .map(path -> tree.watch(path, onChange))
                .toList();
    }

    /** Returns whether cluster.fw enables the firewall. */
    boolean isEnabled() {
        return enabled.in(tree.snapshot());
    }

    boolean mayEnable(String path) throws IOException {
        return FirewallFile.mayEnable(text(path).getBytes(UTF_8));
    }

    String hostFile() {
        return FirewallFile.ofNode(node());
    }

    private String node() {
        return nodes.members().local().name().split("\\.", 2)[0];
    }

    HostFiles hostFiles() throws IOException {
        return new HostFiles(text(FirewallFile.CLUSTER), text(hostFile()));
    }

    Map<Long, String> guestFiles(Collection<Long> guests) throws IOException {
        var files = new HashMap<Long, String>();
        for (long guest : guests) {
            files.put(guest, text(FirewallFile.ofGuest(guest)));
        }
        return files;
    }

    /** Returns the content of the files of all guests. It is the same object while no file changes. */
    Map<Long, String> guestFiles() {
        return directory.in(tree.snapshot()).guests();
    }

    /** Returns the sorted paths of the files that are meant for the firewall, but are misplaced. */
    List<String> misplaced() throws IOException {
        try {
            return Stream.concat(
                            directory.in(tree.snapshot()).ignored().stream(),
                            FirewallPaths.outsideDirectory(tree).stream())
                    .filter(path -> !FirewallFile.isFirewall(path))
                    .sorted()
                    .toList();
        } catch (TreeException e) {
            throw new IOException("cannot list the firewall files: " + e.getMessage(), e);
        }
    }

    Site site() throws IOException {
        var members = nodes.members();
        var config = nodes instanceof ActiveConfiguration active ? active.cluster() : null;
        var networks = Machine.networks();
        Function<InetAddress, Addresses> networkOf = address -> networks.getOrDefault(address, Addresses.of(address));
        var own = members.local().addresses();
        var links = new ArrayList<Site.Link>();
        if (config != null) {
            own.forEach((number, local) -> links.add(new Site.Link(
                    local.getAddress(),
                    local.getPort(),
                    // Without a nodelist, any machine in the network can be a node.
                    config.nodes().isEmpty()
                            ? networkOf.apply(local.getAddress())
                            : Addresses.union(members.nodes().stream()
                                    .flatMap(node ->
                                            Stream.ofNullable(node.addresses().get(number)))
                                    .map(address -> Addresses.of(address.getAddress()))
                                    .toList()))));
        }
        var attached = Addresses.union(networks.values());
        // Rules that were written for release 0.2.0 expect the first link's network.
        var local = own.values().stream()
                .map(InetSocketAddress::getAddress)
                .findFirst()
                .filter(address -> config != null || !address.isLoopbackAddress())
                .map(link ->
                        Addresses.union(List.of(networkOf.apply(link), networkOf.apply(nodes.managementAddress()))));
        var known = numbers;
        if (known == null) {
            known = new Numbers(Machine.numbers(Path.of("/etc/services")), Machine.numbers(Path.of("/etc/protocols")));
            numbers = known;
        }
        return new Site(
                node(),
                links,
                local.orElse(attached),
                attached,
                MIGRATION_NETWORK
                        .matcher(text("datacenter.cfg"))
                        .results()
                        .map(match -> match.group(1))
                        .toList(),
                Optional.ofNullable(config).flatMap(cluster -> cluster.quorum().device()).stream()
                        .flatMap(device -> device.net().stream())
                        .map(net -> net.port())
                        .toList(),
                apiPorts,
                shellPorts,
                known.services(),
                known.protocols());
    }
}

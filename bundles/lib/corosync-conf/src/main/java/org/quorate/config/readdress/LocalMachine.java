package org.quorate.config.readdress;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import org.quorate.config.ClusterConfig;
import org.quorate.config.FormerNames;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NameResolver;
import org.quorate.config.readdress.AddressEdit.Move;
import org.quorate.input.IoErrors;
import org.quorate.support.DurableFiles;
import org.quorate.support.HostName;
import org.quorate.support.HostsFile;

/**
 * The part of a move that concerns one machine: its addresses and its hosts file. All methods may block.
 *
 * @param etc the machine's {@code /etc}; empty if this node is not the machine's service, and must leave it alone
 * @param applied the file that lists the management addresses which the hosts file has received
 * @param hostName the short name of the machine
 */
public record LocalMachine(
        Optional<Path> etc, Path applied, String hostName, LocalAddresses addresses, NameResolver resolver) {
    /** Serializes the edits of a reload and a command. */
    private static final Object HOSTS_LOCK = new Object();

    /** Returns the machine of the node in a home. */
    public static LocalMachine of(Path home) {
        return new LocalMachine(
                Optional.of(Path.of("/etc")).filter(_ -> HostName.isManagedBy(home)),
                home.resolve("state/management-addresses"),
                readHostName(),
                LocalAddresses.system(),
                NameResolver.system());
    }

    private static String readHostName() {
        try {
            return HostName.current();
        } catch (IOException _) {
            return "localhost";
        }
    }

    /** Returns a problem for each new address of a node that this machine lacks. */
    public List<String> missing(String self, NewAddresses wanted) {
        return wanted.node(self).stream()
                .flatMap(node -> node.all().stream())
                .filter(address -> !addresses.contains(address))
                .map(address -> self + ": the machine does not have the address " + address.getHostAddress())
                .toList();
    }

    /**
     * Reports the changes of the hosts file, their obstacles, and the files that keep an old address.
     *
     * @param clusterFiles returns the text at a path of the cluster file system; empty if there is none
     */
    public void preview(
            String self, NewAddresses wanted, AddressEdit edit, UnaryOperator<String> clusterFiles, MoveReport report) {
        var moves = new ArrayList<>(edit.moves());
        try {
            moves.addAll(previewHosts(self, wanted.management(), edit.next(), report));
        } catch (IOException e) {
            report.obstacle(self + ": cannot read " + IoErrors.withPath(e));
        }
        moves.sort(Comparator.comparing(Move::subject)); // all nodes then word a warning alike
        if (wanted.node(self).filter(node -> node.management().isEmpty()).isPresent()) {
            var current = resolver.resolve(hostName);
            edit.moves().stream()
                    .filter(move -> current.contains(move.from()))
                    .forEach(move -> report.warning(self + ": the management address stays "
                            + move.from().getHostAddress() + "; to move it too, add management=ADDRESS"));
        }
        Mentions.clusterFiles(edit.next())
                .forEach(path -> Mentions.find(path, clusterFiles.apply(path), moves, report));
        etc.ifPresent(directory -> findInLocalFiles(self, directory, moves, report));
    }

    private List<Move> previewHosts(
            String self, SortedMap<String, InetAddress> management, ClusterConfig next, MoveReport report)
            throws IOException {
        if (management.isEmpty()) {
            return List.of();
        }
        if (etc.isEmpty()) {
            var own = management.get(self);
            if (own != null && !resolver.resolve(hostName).contains(own)) {
                report.obstacle(self + ": only the node of quorate.service edits /etc/hosts; first give " + hostName
                        + " the address " + own.getHostAddress() + " there");
            }
            return List.of();
        }
        var file = etc.get().resolve("hosts");
        var present = new HostsFile(read(file));
        var edit = edit(present, self, management);
        edit.changes().forEach(change -> report.change(self + ": " + file + ": " + change));
        if (!edit.changes().isEmpty() && !(Files.isWritable(file) && Files.isWritable(etc.get()))) {
            report.obstacle(self + ": " + file + " cannot be replaced; make it writable, or edit it first");
        }
        if (management.containsKey(self) && !edit.changes().isEmpty()) {
            report.change(self + ": the certificate, the join information and the firewall follow "
                    + management.get(self).getHostAddress());
        }
        // Such a link would follow the hosts file, on each node at another time and without a trial.
        next.nodes()
                .forEach(node -> node.ringAddresses().forEach((link, name) -> {
                    if (!present.addresses(name).equals(edit.next().addresses(name))) {
                        report.obstacle("link " + link + " of " + node.name() + " is the host name " + name
                                + ", whose address would change; add link" + link + "=ADDRESS for " + node.name());
                    }
                }));
        return edit.moves();
    }

    private static void findInLocalFiles(String self, Path etc, List<Move> moves, MoveReport report) {
        try {
            var files = new ArrayList<>(List.of(etc.resolve("default/quorate")));
            if (Files.isDirectory(etc.resolve("drbd.d"))) {
                try (var resources = Files.newDirectoryStream(etc.resolve("drbd.d"), "*.res")) {
                    resources.forEach(files::add);
                }
            }
            for (var file : files) {
                Mentions.find(self + ": " + file, read(file), moves, report);
            }
        } catch (IOException e) {
            report.warning(self + ": cannot search for old addresses in " + IoErrors.withPath(e));
        }
    }

    /**
     * Writes the management addresses of a configuration to the hosts file, and returns the changes. Each address is written once, so a
     * later edit by the administrator stays. The record follows the hosts file to the disk, so an interrupted call is repeated.
     *
     * @param again the nodes whose addresses are written even if they were before
     */
    public List<String> follow(ClusterConfig config, String self, Collection<String> again) throws IOException {
        var management = AddressEdit.management(config);
        if (etc.isEmpty() || management.isEmpty()) {
            return List.of();
        }
        synchronized (HOSTS_LOCK) {
            var before = read(applied).lines().toList();
            var after = new ArrayList<String>();
            for (var node : config.nodes()) {
                var address = management.get(node.name());
                if (address != null) {
                    after.add(Integer.toUnsignedString(node.nodeId()) + " " + address.getHostAddress());
                    if (before.contains(after.getLast()) && !again.contains(node.name())) {
                        management.remove(node.name());
                    }
                }
            }
            var file = etc.get().resolve("hosts");
            var edit = edit(withCurrentNames(read(file), config), self, management);
            if (!edit.changes().isEmpty()) {
                DurableFiles.write(file.toRealPath(), edit.next().text().getBytes(ISO_8859_1));
            }
            if (!after.equals(before)) {
                DurableFiles.writeLines(applied, after);
            }
            return edit.changes().stream().map(change -> file + ": " + change).toList();
        }
    }

    /** A node that was off may have missed a rename too, and would not find the renamed node's line. */
    private static HostsFile withCurrentNames(String hosts, ClusterConfig config) {
        var text = hosts;
        for (var name : FormerNames.of(config.document()).currentNames().entrySet()) {
            text = HostName.replacedInHosts(text, name.getKey(), name.getValue());
        }
        return new HostsFile(text);
    }

    private HostsEdit edit(HostsFile present, String self, SortedMap<String, InetAddress> management) {
        // A name that the DNS resolves correctly needs no entry, which would hide its domain.
        var own = Optional.ofNullable(management.get(self))
                .filter(address -> !present.addresses(hostName).isEmpty()
                        || !resolver.resolve(hostName).contains(address));
        return HostsEdit.of(present, management, own.map(address -> Map.entry(hostName, address)));
    }

    /** Preserves every byte, whatever the encoding of the comments. A missing file is empty. */
    private static String read(Path file) throws IOException {
        return Files.exists(file) ? Files.readString(file, ISO_8859_1) : "";
    }
}

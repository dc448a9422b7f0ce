package org.quorate.config.readdress;

import java.net.InetAddress;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.CorosyncConf.Section;
import org.quorate.config.NodeEntry;
import org.quorate.config.NodelistEdit;

/**
 * The {@code corosync.conf} with other addresses. It depends only on the present file and the list, so all nodes derive the same text.
 *
 * @param next the following version, or the present one if that has the addresses already
 * @param links the numbers of the links on which an address changes
 * @param moves the addresses that are replaced
 */
public record AddressEdit(ClusterConfig next, boolean changes, SortedSet<Integer> links, List<Move> moves) {
    private static final String NODES = "nodelist.node";
    private static final String MANAGEMENT = "management_addr";
    private static final String QNETD = "quorum.device.net";

    /**
     * An address and its successor.
     *
     * @param subject such as {@code link 0 of n1}
     */
    public record Move(String subject, InetAddress from, InetAddress to) {}

    /** Derives the file, and reports its changes and obstacles. Returns empty if it would be invalid. */
    public static Optional<AddressEdit> of(ClusterConfig present, NewAddresses wanted, MoveReport report) {
        var editor = new Editor(present, report);
        wanted.nodes().forEach(editor::edit);
        wanted.qdevice().ifPresent(editor::moveQnetd);
        boolean changes = !editor.file.text().equals(present.document().text());
        try {
            var next = changes ? ClusterConfig.of(NodelistEdit.next(editor.file)) : present;
            checkManagement(next, report);
            return Optional.of(new AddressEdit(next, changes, editor.links, List.copyOf(editor.moves)));
        } catch (ConfigurationException e) {
            report.obstacles("with the new addresses, ", e);
            return Optional.empty();
        }
    }

    /** Returns the management addresses that a file records, by node name. */
    public static SortedMap<String, InetAddress> management(ClusterConfig file) {
        var addresses = new TreeMap<String, InetAddress>();
        for (int index = 0; index < file.nodes().size(); index++) {
            var name = file.nodes().get(index).name();
            section(file.document(), index)
                    .value(MANAGEMENT)
                    .flatMap(IpAddresses::parse)
                    .ifPresent(address -> addresses.put(name, address));
        }
        return addresses;
    }

    /** Returns the host of the QNetd server; empty without one. */
    public static Optional<String> qnetd(CorosyncConf file) {
        return file.sections(QNETD).stream()
                .flatMap(net -> net.value("host").stream())
                .reduce((_, last) -> last);
    }

    private static Section section(CorosyncConf file, int index) {
        return file.sections(NODES).get(index);
    }

    /** Compares addresses, not their spelling, and includes the management addresses, which the file's own checks ignore. */
    private static void checkManagement(ClusterConfig next, MoveReport report) {
        var management = management(next);
        var owners = new HashMap<InetAddress, String>();
        for (var node : next.nodes()) {
            var links = node.ringAddresses().values().stream().flatMap(text -> IpAddresses.parse(text).stream());
            Stream.concat(links, Stream.ofNullable(management.get(node.name()))).forEach(address -> {
                var owner = owners.putIfAbsent(address, node.name());
                if (owner != null && !owner.equals(node.name())) {
                    report.obstacle(owner + " and " + node.name() + " would both have " + address.getHostAddress()
                            + "; give each node its own addresses");
                }
            });
        }
    }

    private static final class Editor {
        private final ClusterConfig present;
        private final MoveReport report;
        private final SortedSet<Integer> links = new TreeSet<>();
        private final List<Move> moves = new ArrayList<>();
        private CorosyncConf file;

        Editor(ClusterConfig present, MoveReport report) {
            this.present = present;
            this.report = report;
            this.file = present.document();
        }

        void edit(NewAddresses.Node wanted) {
            var name = wanted.name();
            var names = present.nodes().stream().map(NodeEntry::name).toList();
            int index = names.indexOf(name);
            if (index < 0) {
                report.obstacle(name + " is not a node of this cluster; "
                        + (names.isEmpty()
                                ? "add a nodelist to corosync.conf first"
                                : "its nodes are " + names.stream().sorted().collect(Collectors.joining(", "))));
                return;
            }
            if (!wanted.links().isEmpty()
                    && Stream.of("name", "nodeid")
                            .anyMatch(key -> section(file, index).value(key).isEmpty())) {
                report.obstacle(name + " takes its name or ID from its address;"
                        + " first add name and nodeid to its section of corosync.conf");
            }
            wanted.links().forEach((link, address) -> {
                if (set(index, "ring" + link + "_addr", address, "link " + link + " of " + name)) {
                    links.add(link);
                }
            });
            wanted.management()
                    .ifPresent(address -> set(index, MANAGEMENT, address, "the management address of " + name));
        }

        private boolean set(int index, String key, String address, String subject) {
            boolean differs = record(subject, section(file, index).value(key), address);
            if (differs) {
                file = file.with(section(file, index), key, address);
            }
            return differs;
        }

        void moveQnetd(String address) {
            var host = qnetd(file);
            if (host.isEmpty()) {
                report.obstacle("the cluster has no QDevice with a QNetd server; remove the line qdevice=");
            } else if (record("the QNetd server", host, address)) {
                file = file.with(QNETD + ".host", address);
            }
        }

        /** Reports a change, and returns whether it is one. */
        private boolean record(String subject, Optional<String> old, String address) {
            var from = old.flatMap(IpAddresses::parse);
            var to = InetAddress.ofLiteral(address);
            if (from.equals(Optional.of(to))) {
                return false;
            }
            report.change("corosync.conf: " + subject + ": "
                    + old.map(text -> text + " -> ").orElse("") + address);
            from.ifPresent(replaced -> moves.add(new Move(subject, replaced, to)));
            return true;
        }
    }
}

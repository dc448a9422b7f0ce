package org.quorate.netcheck.host;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import org.quorate.health.Severity;
import org.quorate.netcheck.Defect;
import org.quorate.netcheck.Finding;

/**
 * What Proxmox VE's manual says about bonds under the cluster's network ("Corosync Over Bonds"), for the interfaces of this
 * machine, as {@code /sys/class/net} shows them; also below bridges and VLANs.
 *
 * @param folder {@code /sys/class/net}
 */
public record Bonds(Path folder) {
    /** A bridge on a VLAN on a bond, and some more. */
    private static final int MOST_DEPTH = 8;

    // Bits of a port's state in IEEE 802.1AX.
    private static final int LACP_SHORT_TIMEOUT = 0x02;
    private static final int LACP_IN_SYNC = 0x08;

    /** Those of this machine. */
    public static Bonds ofMachine() {
        return new Bonds(Path.of("/sys/class/net"));
    }

    /** Returns the findings of {@code quorate doctor} for the bonds below the ring's addresses. */
    public List<org.quorate.health.Finding> health(Collection<InetAddress> addresses) {
        return weaknesses(addresses).stream()
                .map(weakness -> org.quorate.health.Finding.ofNode(
                        weakness.serious() ? Severity.WARNING : Severity.INFO,
                        "the ring's " + weakness.text(),
                        weakness.remedy()))
                .toList();
    }

    /**
     * A weakness of one bond.
     *
     * @param serious whether a failed port can get healthy nodes fenced
     */
    public record Weakness(boolean serious, String text, String remedy) {
        private Finding of(String node) {
            return new Finding(Defect.BOND, false, node + ": " + text, remedy);
        }
    }

    /**
     * About the interfaces of these addresses.
     *
     * @param node its name, for the text
     */
    public List<Finding> findings(String node, Collection<InetAddress> addresses) {
        return weaknesses(addresses).stream().map(weakness -> weakness.of(node)).toList();
    }

    /** About one interface. */
    List<Finding> findings(String node, String name) {
        return below(List.of(name)).stream().map(weakness -> weakness.of(node)).toList();
    }

    /** Examines the bonds at and below the interfaces of these addresses. */
    public List<Weakness> weaknesses(Collection<InetAddress> addresses) {
        var names = new ArrayList<String>();
        for (var address : addresses) {
            try {
                var found = NetworkInterface.getByInetAddress(address);
                if (found != null) {
                    names.add(found.getName().replaceFirst(":.*", "")); // an alias, such as bond0:1
                }
            } catch (IOException _) {
                // no such interface any more
            }
        }
        return below(names);
    }

    List<Weakness> below(List<String> names) {
        var bonds = new TreeSet<String>();
        names.forEach(name -> collect(name, bonds, 0));
        return bonds.stream().flatMap(bond -> weakness(bond).stream()).toList();
    }

    private void collect(String name, TreeSet<String> bonds, int depth) {
        var entry = folder.resolve(name);
        if (Files.isDirectory(entry.resolve("bonding"))) {
            bonds.add(name);
        }
        if (depth >= MOST_DEPTH || !Files.isDirectory(entry)) {
            return;
        }
        for (var lower : lowers(entry)) {
            collect(lower, bonds, depth + 1);
        }
    }

    private static List<String> lowers(Path entry) {
        var names = new ArrayList<String>();
        try (var links = Files.newDirectoryStream(entry, "lower_*")) {
            links.forEach(link -> names.add(String.valueOf(link.getFileName()).substring("lower_".length())));
        } catch (IOException | UncheckedIOException _) {
            // gone meanwhile
        }
        return names;
    }

    private Optional<Weakness> weakness(String bond) {
        var mode = read(bond, "bonding/mode");
        var where = "interface " + bond + " is a bond of mode " + mode;
        return switch (mode) {
            case "balance-rr", "balance-xor", "balance-tlb", "balance-alb" ->
                Optional.of(new Weakness(
                        true,
                        where
                                + ": if one of its ports fails without losing carrier, nodes reach only some of their peers",
                        "use a dedicated interface for the cluster, or LACP with bond-lacp-rate fast"));
            case "broadcast" ->
                Optional.of(new Weakness(
                        false, where + ": each packet arrives twice", "use a dedicated interface for the cluster"));
            case "active-backup" ->
                Optional.of(new Weakness(
                        false,
                        where + ": it does not fail over if a port fails without losing carrier",
                        "add a second cluster link on another interface"));
            case "802.3ad" ->
                slowSide(bond)
                        .map(side -> new Weakness(
                                true,
                                where + " with LACP rate slow" + side
                                        + ": a failed port is detected after 90 s, but nodes are fenced after about 60 s",
                                "set bond-lacp-rate fast on the node and the switch to detect a failure in 3 s"));
            default -> Optional.empty();
        };
    }

    /** Returns the words for the side that has the slow LACP rate, which are empty for this machine. */
    private Optional<String> slowSide(String bond) {
        if (read(bond, "bonding/lacp_rate").equals("slow")) {
            return Optional.of("");
        }
        return lowers(folder.resolve(bond)).stream()
                .map(port -> read(port, "bonding_slave/ad_partner_oper_port_state"))
                .filter(state -> state.matches("[0-9]{1,3}")
                        && (Integer.parseInt(state) & (LACP_IN_SYNC | LACP_SHORT_TIMEOUT)) == LACP_IN_SYNC)
                .findAny()
                .map(_ -> " on the switch");
    }

    /** Returns the first word of an attribute; empty if it cannot be read. */
    private String read(String name, String attribute) {
        try {
            return Files.readString(folder.resolve(name).resolve(attribute))
                    .strip()
                    .split(" ")[0];
        } catch (IOException _) {
            return "";
        }
    }
}

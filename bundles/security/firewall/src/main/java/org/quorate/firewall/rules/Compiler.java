package org.quorate.firewall.rules;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.filter.FirewallProblem;
import org.quorate.filter.GuestPort;
import org.quorate.pve.formats.FirewallFile;

/** Compiles files in the context of one cluster.fw, and collects their problems. Not thread safe. */
public final class Compiler {
    /** The family and name of the table for the node's own traffic. */
    public static final String HOST_TABLE = "inet quorate";

    /** The family and name of the table for guests. Bridged frames do not pass the hooks of the family {@code inet}. */
    public static final String GUEST_TABLE = "bridge quorate";

    private final Set<FirewallProblem> problems = new LinkedHashSet<>();
    private final Site site;
    private final ClusterFile cluster;

    /**
     * The table for guests.
     *
     * @param table empty if no guest is filtered
     * @param filtered the guests that it filters
     */
    public record GuestTable(String table, List<Long> filtered) {
        /** No guest is filtered. */
        public static final GuestTable NONE = new GuestTable("", List.of());
    }

    /** Reads cluster.fw. */
    public Compiler(Site site, String clusterFile) {
        this.site = site;
        cluster = ClusterFile.read(clusterFile, site, new Problems(FirewallFile.CLUSTER, problems));
    }

    /** Returns the statements that delete a table, whether or not it exists. */
    public static String delete(String table) {
        return "add table " + table + "\ndelete table " + table + "\n";
    }

    /** Returns the traffic that each macro matches, ordered by name. */
    public static Map<String, String> macros() {
        var macros = new LinkedHashMap<String, String>();
        TrafficNames.MACROS.forEach((name, parts) -> macros.put(
                name,
                parts.replaceAll("/(?![0-9])", "")
                        .replaceAll("(/[0-9:,]+)/", "$1 from ")
                        .replace("+", ", ")));
        return macros;
    }

    /** Compiles the rules for the node's own traffic. */
    public HostRules host(String hostFile) {
        return new HostRules(cluster, hostFile, site, new Problems(FirewallFile.ofNode(site.node()), problems));
    }

    /**
     * Compiles the rules of guests.
     *
     * @param files the content of each guest's file
     * @param ports the interfaces of the guests on this node
     */
    public GuestTable guests(Map<Long, String> files, Map<Long, List<GuestPort>> ports) {
        var script = new Script(true, cluster.logLimit());
        for (var hook : List.of("prerouting", "postrouting")) {
            script.add(hook, "type filter hook " + hook + " priority 0; policy accept;");
        }
        var filtered = new ArrayList<Long>();
        new TreeMap<>(files).forEach((guest, content) -> {
            var rules = new GuestRules(cluster, content, site, new Problems(FirewallFile.ofGuest(guest), problems));
            var interfaces = ports.getOrDefault(guest, List.of());
            if (rules.enabled() && !interfaces.isEmpty()) {
                interfaces.forEach(port -> rules.write(script, guest, port));
                filtered.add(guest);
            }
        });
        return filtered.isEmpty() ? GuestTable.NONE : new GuestTable(script.toString(), List.copyOf(filtered));
    }

    /** Returns the problems of the files that were compiled, by file and line. */
    public List<FirewallProblem> problems() {
        return problems.stream()
                .sorted(Comparator.comparing(FirewallProblem::file).thenComparingInt(FirewallProblem::line))
                .toList();
    }
}

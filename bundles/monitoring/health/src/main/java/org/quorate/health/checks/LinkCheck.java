package org.quorate.health.checks;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.health.Finding;
import org.quorate.health.Severity;
import org.quorate.ring.ClusterLinks;
import org.quorate.ring.ClusterRing;
import org.quorate.ring.LinkMatrix.Cell;
import org.quorate.ring.LinkMatrix.Row;
import org.quorate.ring.LinkMatrix.Telling;
import org.quorate.spi.health.HealthCheck;

/** Checks the links between the members. A link to an offline node is reported only if packets still arrive on it. */
@Component(property = HealthCheck.NAME + "=links")
public final class LinkCheck implements HealthCheck {
    private final ClusterLinks links;
    private final ClusterRing ring;

    /** Creates the check. */
    @Activate
    public LinkCheck(@Reference ClusterLinks links, @Reference ClusterRing ring) {
        this.links = links;
        this.ring = ring;
    }

    @Override
    public List<Finding> check() {
        return findings(links.matrix().rows(), ring.linkProblems());
    }

    static List<Finding> findings(List<Row> rows, Map<Integer, String> unbound) {
        var findings = new ArrayList<Finding>();
        new TreeMap<>(unbound)
                .forEach((link, problem) -> findings.add(Finding.ofNode(
                        Severity.WARNING,
                        "link " + link + " is not bound: " + problem,
                        "bring the interface up, or correct ring" + link + "_addr in corosync.conf")));
        var numbers = new TreeSet<Integer>();
        rows.forEach(row -> row.cells().forEach(cell -> numbers.add(cell.link())));
        numbers.forEach(link -> checkLink(rows, link, findings));
        if (numbers.size() == 1) {
            findings.add(
                    Finding.ofCluster(
                            Severity.INFO,
                            "the cluster has only one link, so a failure of that network splits it",
                            "unless the network is redundant itself, add a link on a separate network to corosync.conf (transport knet)"));
        }
        return findings;
    }

    private static void checkLink(List<Row> rows, int link, List<Finding> findings) {
        var down = new ArrayList<List<String>>();
        var oneWay = new ArrayList<String>();
        for (int i = 0; i < rows.size(); i++) {
            var a = rows.get(i);
            for (var b : rows.subList(i + 1, rows.size())) {
                var there = cell(a, b, link).filter(cell -> !cell.connected());
                var back = cell(b, a, link).filter(cell -> !cell.connected());
                boolean aReceives = there.filter(Cell::heard).isPresent();
                boolean bReceives = back.filter(Cell::heard).isPresent();
                if (aReceives != bReceives) {
                    oneWay.add(
                            aReceives
                                    ? "from " + a.name() + " to " + b.name()
                                    : "from " + b.name() + " to " + a.name());
                } else if ((there.isPresent() || back.isPresent())
                        && a.telling() != Telling.ABSENT
                        && b.telling() != Telling.ABSENT) {
                    down.add(List.of(a.name(), b.name()));
                }
            }
        }
        if (!down.isEmpty()) {
            findings.add(Finding.ofCluster(
                    Severity.WARNING,
                    "link " + link + " is down between " + describe(down, rows),
                    "check the cables, switches and firewalls of that network; 'quorate ring matrix' shows all links"));
        }
        if (!oneWay.isEmpty()) {
            findings.add(Finding.ofCluster(
                    Severity.WARNING,
                    "link " + link + " works in one direction only: packets are lost " + String.join(", ", oneWay),
                    "check the firewalls and routes in that direction; 'quorate ring matrix' shows all links"));
        }
    }

    private static Optional<Cell> cell(Row from, Row to, int link) {
        for (var cell : from.cells()) {
            if (cell.nodeId() == to.nodeId() && cell.link() == link) {
                return Optional.of(cell);
            }
        }
        return Optional.empty();
    }

    /** Names the common cause if the pairs have one: the whole network, or one node. */
    private static String describe(List<List<String>> pairs, List<Row> rows) {
        long members =
                rows.stream().filter(row -> row.telling() != Telling.ABSENT).count();
        if (members > 2 && pairs.size() == members * (members - 1) / 2) {
            return "all members";
        }
        return pairs.getFirst().stream()
                .filter(node -> members > 2
                        && pairs.size() == members - 1
                        && pairs.stream().allMatch(pair -> pair.contains(node)))
                .findFirst()
                .map(node -> node + " and all other members")
                .orElseGet(() ->
                        pairs.stream().map(pair -> String.join(" and ", pair)).collect(Collectors.joining(", ")));
    }
}

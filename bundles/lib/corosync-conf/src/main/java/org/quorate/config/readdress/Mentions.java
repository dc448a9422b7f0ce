package org.quorate.config.readdress;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.readdress.AddressEdit.Move;

/** Finds old addresses in files that a move does not change, because only the operator knows what they stand for. */
final class Mentions {
    private static final Pattern ADDRESS = Pattern.compile(
            "(?<![\\w.])((?:[0-9]{1,3}\\.){3}[0-9]{1,3}|(?:[0-9a-fA-F]{0,4}:){2,7}[0-9a-fA-F]{0,4})(?:/([0-9]{1,3}))?(?!\\w)");

    private static final List<String> CLUSTER_FILES = List.of(
            "datacenter.cfg",
            "storage.cfg",
            "status.cfg",
            "domains.cfg",
            "ceph.conf",
            "ha/fence.cfg",
            "ha/resources.cfg",
            "firewall/cluster.fw",
            "priv/known_hosts");

    private Mentions() {}

    /** Returns the paths in the cluster file system that can have the addresses of nodes. */
    static List<String> clusterFiles(ClusterConfig config) {
        return Stream.concat(
                        CLUSTER_FILES.stream(),
                        config.nodes().stream().map(node -> "nodes/" + node.name() + "/host.fw"))
                .toList();
    }

    /** Warns of each old address, and of each network that a node leaves. Quotes nothing else, because a line can have a password. */
    static void find(String file, String text, List<Move> moves, MoveReport report) {
        var lines = text.lines().toList();
        for (int index = 0; index < lines.size(); index++) {
            var place = file + ":" + (index + 1) + ": ";
            ADDRESS.matcher(lines.get(index).replaceFirst("#.*", "")).results().forEach(match -> {
                var prefix = match.group(2);
                IpAddresses.parse(match.group(1))
                        .flatMap(found -> moves.stream()
                                .filter(move -> prefix == null
                                        ? move.from().equals(found)
                                        : IpAddresses.isInNetwork(move.from(), found, Integer.parseInt(prefix))
                                                && !IpAddresses.isInNetwork(move.to(), found, Integer.parseInt(prefix)))
                                .findFirst())
                        .ifPresent(move -> report.warning(place + match.group() + " no longer covers " + move.subject()
                                + "; update the line if it should"));
            });
        }
    }
}

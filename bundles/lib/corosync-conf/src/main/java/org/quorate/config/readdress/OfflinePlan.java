package org.quorate.config.readdress;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.catchup.Offer;

/**
 * The file that a node gives itself for a move without quorum.
 *
 * @param file equal to the node's own if that needs no change
 */
record OfflinePlan(AddressEdit edit, CorosyncConf file) {
    /** A known file, and the node that uses it; no name for one of this node. */
    private record Candidate(ClusterConfig config, String node, boolean quorate) {
        boolean isProvisional() {
            return Provisional.is(config.document());
        }
    }

    /**
     * Starts from the file that the cluster would choose: that of a quorate node, or else the newest. Returns empty if the result would be
     * invalid.
     *
     * @param stored the file in this node's copy of the cluster file system, which is newer if the node stopped during a change
     * @param offers the files of the nodes that reply
     */
    static Optional<OfflinePlan> of(
            ClusterConfig own,
            String stored,
            List<Offer> offers,
            NewAddresses wanted,
            boolean force,
            MoveReport report) {
        var others = offers.stream()
                .flatMap(offer -> candidate(offer.text(), offer.node(), offer.quorate()))
                .toList();
        var base = Stream.of(Stream.of(new Candidate(own, "", false)), candidate(stored, "", false), others.stream())
                .flatMap(candidates -> candidates)
                .max(Comparator.comparing(Candidate::quorate)
                        .thenComparing(candidate -> candidate.config.configVersion(), Long::compareUnsigned)
                        .thenComparing(candidate -> !candidate.isProvisional()))
                .orElseThrow();
        var edit = AddressEdit.of(base.config, wanted, report).orElse(null);
        if (edit == null) {
            return Optional.empty();
        }
        if (!edit.changes()) {
            if (!base.config.document().text().equals(own.document().text())) {
                report.change("corosync.conf: replaced with the file of "
                        + (base.node.isEmpty() ? "the cluster file system" : base.node)
                        + ", which has these addresses");
            }
            return Optional.of(new OfflinePlan(edit, base.config.document()));
        }
        if (base.quorate) {
            report.obstacle(base.node + " is quorate with other addresses, so the cluster is running; run the command"
                    + " there without --offline, or stop all nodes first");
        }
        others.stream()
                .filter(other -> !base.quorate && other.isProvisional())
                .filter(other -> AddressEdit.of(other.config, wanted, new MoveReport())
                        .filter(AddressEdit::changes)
                        .isPresent())
                .filter(other ->
                        !other.config.document().text().equals(own.document().text()))
                .forEach(other -> report.risk(
                        force,
                        other.node + " was given other addresses, which these replace",
                        "give each node the same file"));
        if (wanted.qdevice().isEmpty()) {
            AddressEdit.qnetd(base.config.document())
                    .ifPresent(host -> report.warning("the QNetd server stays at " + host
                            + "; if it has moved, add the line qdevice=ADDRESS on all nodes"));
        }
        // A file with the key in it is never published.
        var next = edit.next();
        return Optional.of(new OfflinePlan(
                edit,
                next.totem().options().containsKey("key") ? next.document() : Provisional.offline(next.document())));
    }

    private static Stream<Candidate> candidate(String text, String node, boolean quorate) {
        try {
            return Stream.of(new Candidate(ClusterConfig.parse(text, "corosync.conf"), node, quorate));
        } catch (ConfigurationException _) {
            return Stream.empty(); // no node uses a missing or invalid file
        }
    }
}

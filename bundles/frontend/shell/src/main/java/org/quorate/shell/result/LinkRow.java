package org.quorate.shell.result;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.ring.AuthenticationFailures;
import org.quorate.ring.LinkQuality;
import org.quorate.ring.LinkStatus;
import org.quorate.ring.RingStatus;

/**
 * A row of {@code ring:links}: the fields of a {@link LinkStatus}, and the reason if the link is down.
 *
 * @param problem in a row of this node, why its address is not bound; in a row of another node, a key mismatch
 */
public record LinkRow(
        int link,
        int nodeId,
        String address,
        boolean connected,
        Optional<LinkQuality> quality,
        Optional<String> problem) {
    /** Returns the rows of a ring, given the problems of the local links by link number. */
    public static List<LinkRow> of(RingStatus ring, Map<Integer, String> problems) {
        return ring.links().stream()
                .map(link -> of(link, link.nodeId() == ring.localNodeId() ? problems : Map.of()))
                .toList();
    }

    /** Returns this row with the key mismatch of its node, if there is one. */
    public LinkRow with(List<AuthenticationFailures> failures) {
        var mismatch = failures.stream()
                .filter(peer -> peer.nodeId() == nodeId && peer.keyMismatch())
                .findFirst()
                .map(peer -> peer.problem() + "; " + AuthenticationFailures.REMEDY);
        return new LinkRow(link, nodeId, address, connected, quality, problem.or(() -> mismatch));
    }

    static LinkRow of(LinkStatus link, Map<Integer, String> problems) {
        return new LinkRow(
                link.link(),
                link.nodeId(),
                link.address(),
                link.connected(),
                link.quality(),
                Optional.ofNullable(problems.get(link.link())));
    }
}

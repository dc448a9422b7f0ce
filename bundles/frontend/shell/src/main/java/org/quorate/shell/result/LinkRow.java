package org.quorate.shell.result;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.ring.LinkQuality;
import org.quorate.ring.LinkStatus;
import org.quorate.ring.RingStatus;

/**
 * A row of {@code ring:links}: the fields of a {@link LinkStatus}, and the reason if the local end of the link is down.
 *
 * @param problem why the address of this node is not bound; present only in the rows of this node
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

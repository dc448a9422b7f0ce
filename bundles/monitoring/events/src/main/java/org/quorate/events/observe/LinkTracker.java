package org.quorate.events.observe;

import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.quorate.events.EventTypes;
import org.quorate.events.Occurrence;
import org.quorate.events.Severity;
import org.quorate.ring.LinkQuality;
import org.quorate.ring.LinkStatus;
import org.quorate.ring.RingStatus;

/** Derives link events from snapshots of the ring. A link is reported only after it has worked once. Not thread safe. */
public final class LinkTracker {
    private final Recording log;
    private final IntFunction<String> names;
    private final Map<Key, State> links = new HashMap<>();

    private record Key(int nodeId, int link) {}

    private record State(boolean up, long sinceNanos, int timesDown) {}

    /** Creates a tracker that knows no link. */
    public LinkTracker(Recording log, IntFunction<String> names) {
        this.log = log;
        this.names = names;
    }

    /**
     * Records what has changed since the previous snapshot.
     *
     * @param stopped selects the nodes that have announced their stop, whose links are expected to fail
     */
    public void observe(RingStatus status, Predicate<Integer> stopped, long nanos) {
        // Without monitoring, the state of a link only repeats the membership.
        boolean knet = status.transport().filter("knet"::equals).isPresent();
        var monitored = status.links().stream()
                .filter(link -> link.nodeId() != status.localNodeId()
                        && (knet || link.quality().isPresent()))
                .toList();
        links.keySet().retainAll(monitored.stream().map(LinkTracker::key).collect(Collectors.toSet()));
        // Recoveries come first, so that a failover is not mistaken for the loss of the last link.
        monitored.stream().filter(LinkStatus::connected).forEach(link -> working(link, nanos));
        for (var link : monitored) {
            var before = links.get(key(link));
            if (!link.connected() && before != null && before.up()) {
                links.put(key(link), new State(false, nanos, timesDown(link)));
                down(link, stopped.test(link.nodeId()) ? Severity.INFO : Severity.WARNING);
            }
        }
    }

    private void working(LinkStatus link, long nanos) {
        var before = links.get(key(link));
        if (before != null
                && before.up()
                && timesDown(link) > before.timesDown()) { // failed and recovered between two snapshots
            before = new State(false, nanos, 0);
            links.put(key(link), before);
            down(link, Severity.WARNING);
        }
        links.put(key(link), new State(true, nanos, timesDown(link)));
        if (before != null && !before.up()) {
            log.record(about(link, EventTypes.LINK_UP, Severity.INFO, "is up")
                    .with(EventTypes.DURATION, (nanos - before.sinceNanos()) / 1_000_000));
        }
    }

    private void down(LinkStatus link, Severity severity) {
        long remaining = links.entrySet().stream()
                .filter(other -> other.getKey().nodeId() == link.nodeId()
                        && other.getValue().up())
                .count();
        log.record(about(link, EventTypes.LINK_DOWN, severity, remaining == 0 ? "is down; no link remains" : "is down")
                .with("remaining", remaining));
    }

    private Occurrence about(LinkStatus link, String type, Severity severity, String state) {
        var peer = names.apply(link.nodeId());
        return Occurrence.of(type, severity, "link " + link.link() + " to " + peer + " " + state)
                .with("peer", peer)
                .with("link", link.link());
    }

    private static Key key(LinkStatus link) {
        return new Key(link.nodeId(), link.link());
    }

    private static int timesDown(LinkStatus link) {
        return link.quality().map(LinkQuality::timesDown).orElse(0);
    }
}

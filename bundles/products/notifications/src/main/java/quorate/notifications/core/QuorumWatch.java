package quorate.notifications.core;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.quorate.events.Severity;

/**
 * Decides whether this node reports a loss of quorum. There is no leader then, so each node publishes a {@link Claim}: the first by name
 * reports for all that it can reach. The leader never reports a loss, so nothing is repeated when quorum returns.
 */
public final class QuorumWatch {
    /** A starting node waits this long for its first quorum. */
    private static final long STARTUP = Duration.ofMinutes(5).toMillis();

    /** The time that each preceding node has to report. */
    private static final long TURN = 30_000;

    private final String node;
    private boolean wasQuorate;
    private boolean inOutage;
    private long began;
    private long ended;
    private String unreported = "";
    private Set<String> covered = Set.of();

    /**
     * What a node publishes.
     *
     * @param unreported identifies its loss of quorum, as {@code NODE TIME}, until that is reported; otherwise empty
     * @param known whether it is still without quorum, and that was reported
     * @param covered the losses that its last report included
     */
    public record Claim(String unreported, boolean known, Set<String> covered) {}

    /** A loss of quorum to report; {@code atStart} if this node has not yet had quorum. It has {@code ended} only if it is {@code over}. */
    public record Outage(long began, long ended, List<String> nodes, boolean atStart, boolean over) {
        /** Returns the message, which ends with the details. */
        public Notification message(String details) {
            var names = String.join(", ", nodes);
            var title = (atStart ? "no quorum after the start of " : "quorum lost on ")
                    + names
                    + (over ? ", and regained" : "");
            var outcome = over
                    ? "Quorum has returned on " + names + ", after " + Excerpt.duration(ended - began)
                            + ". It was lost at " + Excerpt.time(began) + ".\n"
                    : "No quorum on " + names + " since " + Excerpt.time(began)
                            + ".\nThe cluster file system is read-only there, and no guest or service can start. Run 'quorate doctor' on "
                            + nodes.getFirst() + ".\n";
            return Notification.of(
                    names + " " + began,
                    began,
                    title,
                    outcome + details,
                    nodes.stream()
                            .map(name -> new Topic("quorum", Severity.ERROR, name, ""))
                            .toList());
        }
    }

    /** Creates the watch of a node. */
    public QuorumWatch(String node) {
        this.node = node;
    }

    /**
     * Returns the outage that this node must report now.
     *
     * @param peers the claims of the other nodes in this partition, by name
     */
    public Optional<Outage> observe(boolean quorate, Map<String, Claim> peers, Policy policy, long now) {
        if (!quorate && !inOutage && unreported.isEmpty()) {
            began = now;
            unreported = node + " " + now;
        }
        if ((quorate && !wasQuorate)
                || peers.values().stream()
                        .anyMatch(peer -> peer.covered().contains(unreported) || (peer.known() && !quorate))) {
            unreported = "";
        }
        if (quorate && inOutage) {
            ended = now;
        }
        inOutage = !quorate;
        wasQuorate |= quorate;
        var losses = new TreeMap<>(Map.of(node, unreported));
        peers.forEach((name, peer) -> losses.put(name, peer.unreported()));
        losses.values().removeIf(String::isEmpty);
        long wait = (wasQuorate ? policy.settle() : STARTUP)
                + TURN * losses.headMap(node).size();
        if (unreported.isEmpty() || !Policy.elapsed(wait, began, now)) {
            return Optional.empty();
        }
        covered = Set.copyOf(losses.values());
        unreported = "";
        return Optional.of(new Outage(began, ended, List.copyOf(losses.keySet()), !wasQuorate, quorate));
    }

    /** Returns what the other nodes must know. */
    public Claim claim() {
        return new Claim(unreported, inOutage && unreported.isEmpty(), covered);
    }
}

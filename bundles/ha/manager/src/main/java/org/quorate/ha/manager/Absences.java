package org.quorate.ha.manager;

import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.quorate.ha.manager.NodeView.Presence;

/**
 * Since when nodes are out of reach, as one node sees it. Who comes back in time is not fenced.
 *
 * <p>Each node counts, so that a new master need not begin anew. Not thread safe.
 */
public final class Absences {
    /** A node that fails this close to a change of addresses may not have stored the change. */
    private static final long MOVE_NANOS = Duration.ofSeconds(60).toNanos();

    private final Patience patience;
    private final Map<String, Long> since = new HashMap<>();
    private final Set<String> seen = new HashSet<>();
    private OptionalLong movedAt = OptionalLong.empty();

    /**
     * How long a node may be out of reach before it is fenced.
     *
     * @param usual one that was there
     * @param start one that has not been there since this node began to look: after a power failure the others may boot still
     * @param restart one whose process was ended in order
     */
    public record Patience(Duration usual, Duration start, Duration restart) {}

    /** Knows of no node yet. */
    public Absences(Patience patience) {
        this.patience = patience;
    }

    /** Takes who is there now. */
    public void look(Map<String, NodeView> nodes, long nowNanos) {
        nodes.forEach((name, node) -> {
            if (node.isOnline()) {
                seen.add(name);
                since.remove(name);
            } else {
                since.putIfAbsent(name, nowNanos);
            }
        });
        since.keySet().retainAll(nodes.keySet());
        seen.retainAll(nodes.keySet());
    }

    /** Records when the link addresses of a node have last changed. */
    public void addressesChanged(long nanos) {
        movedAt = OptionalLong.of(nanos);
    }

    /** Returns since when each node that has been seen is absent; for a node that is present, the given time. */
    public Map<String, Long> ofSeenNodes(long nowNanos) {
        var absences = new HashMap<String, Long>();
        seen.forEach(node -> absences.put(node, since.getOrDefault(node, nowNanos)));
        return absences;
    }

    /** Continues from {@link #ofSeenNodes} of a predecessor in this process. */
    public void resume(Map<String, Long> absences) {
        seen.addAll(absences.keySet());
        since.putAll(absences);
    }

    /** This node is cut off itself: who is away now is nobody's fault. */
    public void pause() {
        since.clear();
    }

    /** Returns whether a node was present earlier and is absent now. */
    public boolean isLost(String node) {
        return seen.contains(node) && since.containsKey(node);
    }

    /** Whether a node has been away for too long. */
    public boolean isOver(String node, Presence presence, long nowNanos) {
        var began = since.get(node);
        return began != null && nowNanos - began >= delay(node, presence, began).toNanos();
    }

    private Duration delay(String node, Presence presence, long began) {
        if (presence == Presence.RESTARTING) {
            return patience.restart();
        }
        if (!seen.contains(node)) {
            return patience.start();
        }
        // A node with outdated addresses must fetch corosync.conf and start twice. A later fence only delays recovery.
        boolean moved = movedAt.isPresent() && Math.abs(began - movedAt.getAsLong()) < MOVE_NANOS;
        return moved ? Collections.max(List.of(patience.usual(), patience.start())) : patience.usual();
    }
}

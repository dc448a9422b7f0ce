package org.quorate.clusterfs.merge;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.quorate.clusterfs.tree.Tree;

/**
 * What a merge must respect so that the state of Proxmox VE's HA comes from one copy. Its manager puts a service into {@code error} if the
 * guest's configuration is not on the node that its status names.
 *
 * @param pinned ids of the guests that stay where the winner has them
 * @param replayed paths of runtime state that the loser replays, contrary to the general rule
 */
public record ForeignHa(Set<Long> pinned, List<String> replayed) {
    /** The merge needs no care, because the cluster has no HA, or Quorate's. */
    public static final ForeignHa NONE = new ForeignHa(Set.of(), List.of());

    private static final String LOCK_PREFIX = "priv/lock/ha_agent_";
    private static final String LOCK_SUFFIX = "_lock";

    /** Keeps copies of the collections. */
    public ForeignHa {
        pinned = Set.copyOf(pinned);
        replayed = List.copyOf(replayed);
    }

    /** Returns the name of the node whose agent uses a path as its lock, or null. */
    public static @Nullable String nodeOfLock(String path) {
        int end = path.length() - LOCK_SUFFIX.length();
        return end > LOCK_PREFIX.length() && path.startsWith(LOCK_PREFIX) && path.endsWith(LOCK_SUFFIX)
                ? path.substring(LOCK_PREFIX.length(), end)
                : null;
    }

    /** Keeps the winner's HA state, and with it the location of each guest that is a service in both copies. */
    public static ForeignHa ofWinner(Tree own, Tree winner, AgentRun winnersRun) {
        // Only Quorate's HA writes this file. It stays behind when a cluster returns to Proxmox VE's.
        var owner = winner.find("ha/owner");
        if (owner != null && owner.version() > winnersRun.version()) {
            return NONE;
        }
        var pinned = services(own);
        pinned.retainAll(services(winner));
        return new ForeignHa(pinned, List.of());
    }

    /** Replays the loser's HA state with its moves. Each node restores only its own lock, because a lock belongs to its writer. */
    public static ForeignHa ofLoser(Tree own, int self, String node) {
        var paths = new ArrayList<String>();
        var lock = own.find(LOCK_PREFIX + node + LOCK_SUFFIX);
        if (lock != null && lock.writer() == self) {
            paths.add(lock.path());
        }
        paths.addAll(List.of("ha/manager_status", "ha/crm_commands"));
        return new ForeignHa(Set.of(), paths);
    }

    /** Returns the ids of the guests that HA manages according to a copy. */
    private static Set<Long> services(Tree tree) {
        var ids = new HashSet<Long>();
        var file = tree.find("ha/resources.cfg");
        var text = file == null ? "" : new String(file.content(), UTF_8);
        long id = 0;
        for (var line : text.lines().toList()) {
            if (line.matches("(vm|ct):\\h*[0-9]{1,10}\\h*")) {
                id = Long.parseLong(line.replaceAll("\\D", ""));
                ids.add(id);
            } else if (line.matches("\\h+state\\h+ignored\\h*")) {
                ids.remove(id);
            } else if (line.isBlank()) {
                id = 0;
            }
        }
        return ids;
    }

    boolean pins(int guest) {
        return pinned.contains(Integer.toUnsignedLong(guest));
    }
}

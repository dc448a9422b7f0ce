package org.quorate.history;

import java.util.List;
import java.util.Optional;

/**
 * One step in the history of the cluster file system.
 *
 * @param version version after the step
 * @param timeSeconds unsigned seconds since the epoch, by the clock of the node that made the change
 * @param nodeId unsigned ID of the node that made the change; the last one if there were several
 * @param user the requesting user, known only on that node
 * @param reason why the step occurred; empty for an ordinary change
 * @param entries the changed entries that match the query, sorted by path
 */
public record TreeChange(
        long version, int timeSeconds, int nodeId, Optional<String> user, String reason, List<EntryChange> entries) {}

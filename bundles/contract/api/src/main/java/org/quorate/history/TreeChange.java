package org.quorate.history;

import java.util.List;
import java.util.Optional;

/**
 * One step of the tree.
 *
 * @param version of the tree from then on
 * @param timeSeconds since the epoch, unsigned; by the clock of the node that made the change
 * @param nodeId of who made the change, unsigned; of the last one if there were several
 * @param user who asked for it, known on that node alone
 * @param reason why there was this step; empty if there is nothing to say
 * @param entries what it changed of what was asked for, by path
 */
public record TreeChange(
        long version, int timeSeconds, int nodeId, Optional<String> user, String reason, List<EntryChange> entries) {}

package org.quorate.guest.qemu.layout;

import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.quorate.events.EventLog;
import org.quorate.events.EventQuery;
import org.quorate.events.Timeline;

/** Finds in the event logs of all reachable nodes which VMs have run. Proxmox VE records no such events. */
final class PastRuns {
    private static final Set<String> NEW_GUEST = Set.of("guest.created", "guest.destroyed");
    private static final Set<String> TYPES =
            Set.of("guest.created", "guest.destroyed", "guest.started", "guest.stopped", "guest.exited");

    /** For each ID that has run, when it was last given to a new guest; {@link Instant#MIN} if that is unknown. */
    private final Map<Long, Instant> runs = new HashMap<>();

    private final Map<Long, Instant> assigned = new HashMap<>();
    private final List<String> silent;

    PastRuns(EventLog events) throws InterruptedException {
        var timeline =
                events.timeline(new EventQuery(Instant.EPOCH, Instant.MAX, Set.of(), TYPES, EventQuery.MAX_LIMIT));
        for (var entry : timeline.entries()) {
            long id = entry.event().what().number("guest", 0);
            if (NEW_GUEST.contains(entry.event().type())) {
                assigned.put(id, entry.time());
                runs.remove(id);
            } else {
                runs.put(id, assigned.getOrDefault(id, Instant.MIN));
            }
        }
        silent = timeline.sources().stream()
                .filter(source -> !source.answered())
                .map(Timeline.Source::node)
                .toList();
    }

    /**
     * Returns whether the guest that now has an ID has run.
     *
     * @param earlier a time at which another guest had the ID; the runs of that guest do not count
     */
    boolean includes(long id, Optional<Instant> earlier) {
        var since = runs.get(id);
        return since != null && earlier.filter(since::isBefore).isEmpty();
    }

    /** Returns whether the events reach back to when an ID was given to its guest. */
    boolean hasCreation(long id) {
        return assigned.containsKey(id);
    }

    /** Returns the nodes that did not answer. */
    List<String> silent() {
        return silent;
    }
}

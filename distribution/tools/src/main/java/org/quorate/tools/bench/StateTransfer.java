package org.quorate.tools.bench;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The seconds that an empty node took to receive the cluster file system.
 *
 * @param fromRing measured from joining the full ring
 * @param fromStart measured from the process start
 */
record StateTransfer(double fromRing, double fromStart) {
    /** Release 0.1.0 logs "took over". */
    private static final Pattern ADOPTED = Pattern.compile("clusterfs: UPDATE -> SYNCED: (adopted|took over) version");

    /** Parses a node's log; empty if the transfer is not complete. */
    static Optional<StateTransfer> of(List<String> log, int members, LocalDateTime started) {
        return FormedRing.of(log, members)
                .flatMap(ring -> log.stream()
                        .filter(ADOPTED.asPredicate())
                        .findFirst()
                        .flatMap(FormedRing::time)
                        .map(done -> new StateTransfer(seconds(ring.formed(), done), seconds(started, done))));
    }

    private static double seconds(LocalDateTime from, LocalDateTime to) {
        return Duration.between(from, to).toMillis() / 1e3;
    }
}

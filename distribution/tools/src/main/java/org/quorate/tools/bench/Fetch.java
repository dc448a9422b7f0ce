package org.quorate.tools.bench;

import java.time.Duration;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Optional;

/**
 * How long a node that came with nothing took until it had the tree of the others, in seconds.
 *
 * @param fromRing since it was in a ring of all
 * @param fromStart since its process was started
 */
record Fetch(double fromRing, double fromStart) {
    private static final String TAKEN_OVER = "clusterfs: UPDATE -> SYNCED: took over version";

    /** Of the lines of its log; absent if they do not tell of it yet. */
    static Optional<Fetch> of(List<String> log, int members, LocalDateTime started) {
        return FormedRing.of(log, members)
                .flatMap(ring -> log.stream()
                        .filter(line -> line.contains(TAKEN_OVER))
                        .findFirst()
                        .flatMap(FormedRing::time)
                        .map(done -> new Fetch(seconds(ring.formed(), done), seconds(started, done))));
    }

    private static double seconds(LocalDateTime from, LocalDateTime to) {
        return Duration.between(from, to).toMillis() / 1e3;
    }
}

package org.quorate.access.users;

import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Logins that failed. After some of one user from one place, more are refused for a while. Whoever tries may have any number of addresses
 * and names of users, so those of a user from everywhere are counted, too, and those of everybody from one place. Thread safe.
 */
final class Attempts {
    private static final int TOLERATED = 5;
    private static final int TOLERATED_OF_ALL = 20;
    private static final Duration PAUSE = Duration.ofMinutes(1);

    /** The oldest are forgotten: who tries so often that it matters is slowed down by the cost of each attempt. */
    private static final int REMEMBERED = 30_000;

    private record Failures(int count, Instant last) {}

    private final Map<Origin, Failures> failures = new LinkedHashMap<>() {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<Origin, Failures> eldest) {
            return size() > REMEMBERED;
        }
    };

    /**
     * Whether one more is refused.
     *
     * @param isKnown whether this user has come in from there before: then nobody elsewhere, and nobody with another name, can lock it out
     */
    synchronized boolean isLocked(Origin origin, boolean isKnown, Instant now) {
        return count(origin, now) >= TOLERATED
                || !isKnown
                        && (count(origin.everywhere(), now) >= TOLERATED_OF_ALL
                                || count(origin.everybody(), now) >= TOLERATED_OF_ALL);
    }

    private int count(Origin origin, Instant now) {
        var known = failures.get(origin);
        if (known != null && !known.last().plus(PAUSE).isAfter(now)) {
            failures.remove(origin);
            return 0;
        }
        return known == null ? 0 : known.count();
    }

    synchronized void failed(Origin origin, Instant now) {
        for (var counted : List.of(origin, origin.everywhere(), origin.everybody())) {
            failures.merge(counted, new Failures(1, now), (known, _) -> new Failures(known.count() + 1, now));
        }
    }

    synchronized void succeeded(Origin origin) {
        failures.remove(origin);
    }
}

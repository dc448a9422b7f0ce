package org.quorate.storage.drbd.core;

import java.util.Collections;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The data generation identifiers of a volume. DRBD starts a new generation when a node may write without its peer.
 *
 * @param ancestors the bitmap's base generation and the history
 */
record Generation(long current, Set<Long> ancestors) {
    private static final Pattern FORMAT = Pattern.compile("(\\p{XDigit}{16}:){4}[0-9:]+");
    private static final long JUST_CREATED = 4;

    /** How the data of two volumes relate, in ascending order of severity. */
    enum Relation {
        /** They are equal, or one continues the other. */
        COMPATIBLE,
        /** Both continue a common generation. */
        DIVERGED,
        /** They have no common generation. */
        UNRELATED
    }

    /** Parses one line of {@code drbdadm get-gi}; empty if it has another form. */
    static Optional<Generation> parse(String line) {
        if (!FORMAT.matcher(line).matches()) {
            return Optional.empty();
        }
        // The lowest bit records the role.
        var ids = Stream.of(line.split(":"))
                .limit(4)
                .map(id -> Long.parseUnsignedLong(id, 16) & ~1L)
                .toList();
        return Optional.of(new Generation(
                ids.getFirst(),
                ids.stream().skip(1).filter(Generation::hasData).collect(Collectors.toUnmodifiableSet())));
    }

    private static boolean hasData(long id) {
        return id != 0 && id != JUST_CREATED;
    }

    Relation compare(Generation other) {
        if (current == other.current
                || !hasData(current)
                || !hasData(other.current)
                || ancestors.contains(other.current)
                || other.ancestors.contains(current)) {
            return Relation.COMPATIBLE;
        }
        return Collections.disjoint(ancestors, other.ancestors) ? Relation.UNRELATED : Relation.DIVERGED;
    }
}

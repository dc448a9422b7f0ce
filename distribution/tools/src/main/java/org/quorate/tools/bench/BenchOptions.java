package org.quorate.tools.bench;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The validated options of {@link BenchCommand}.
 *
 * @param nodes the cluster size; results for different sizes are not comparable
 * @param seconds the duration of each rate measurement
 * @param sizes message sizes in bytes
 * @param tokenMillis {@code totem.token} of both clusters; empty without {@code --token}
 * @param settings the file to use as {@code etc/quorate.json}
 * @param directory the work directory; empty for a temporary one
 * @param peerScripts the directory of the scripts that run corosync; empty without a peer
 * @param storeJars the directory of etcd's Java client
 * @param namespaces whether the Quorate nodes also run in network namespaces
 * @param losses packet loss percentages to measure
 * @param features up to two feature lists, each for one Quorate cluster
 * @param guests the number of guests for {@link Part#GUESTS}
 */
record BenchOptions(
        int nodes,
        Set<Part> parts,
        int seconds,
        List<Integer> sizes,
        int repeat,
        TransportSettings transportSettings,
        OptionalInt tokenMillis,
        Optional<Path> settings,
        Optional<Path> directory,
        boolean json,
        Optional<Path> peerScripts,
        Optional<Path> storeJars,
        boolean namespaces,
        List<Integer> losses,
        List<String> features,
        int guests) {
    static final int DEFAULT_NODES = 3;

    private static final int TUNED_TOKEN_MILLIS = 1000;

    /** The parts that use only the mounts, logs and ordinary interfaces of the nodes. */
    private static final Set<Part> EXTERNAL =
            Set.of(Part.IDLE, Part.LATENCY, Part.COLD, Part.WARM, Part.UPDATES, Part.SCALE, Part.GUESTS);

    /** The parts of the benchmark. Those from {@link #RECOVERY} onward run only on request. */
    enum Part {
        RING(Timers.TUNED),
        FILES(Timers.TUNED),
        START(Timers.TUNED),
        FAILOVER(Timers.TUNED),
        FAILURE(Timers.TUNED),
        RECOVERY(Timers.TUNED),
        STORES(Timers.TUNED),
        IDLE(Timers.DEFAULT),
        LATENCY(Timers.DEFAULT),
        COLD(Timers.DEFAULT),
        WARM(Timers.DEFAULT),
        UPDATES(Timers.DEFAULT),
        GC(Timers.DEFAULT),
        OUTAGE(Timers.DEFAULT),
        HA(Timers.DEFAULT),
        JOIN(Timers.DEFAULT),
        SCALE(Timers.DEFAULT),
        GUESTS(Timers.DEFAULT);

        private final Timers timers;

        Part(Timers timers) {
            this.timers = timers;
        }

        /** Returns the name for {@code --only}. */
        String text() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /** Returns whether the run needs a shared cluster with these timers. {@link Part#SCALE} and {@link Part#GUESTS} have their own clusters. */
    boolean uses(Timers timers) {
        return parts.stream().anyMatch(part -> part.timers == timers && part != Part.SCALE && part != Part.GUESTS)
                || (timers == Timers.TUNED && !losses.isEmpty());
    }

    /** Returns {@code totem.token} for {@link Timers#TUNED}. */
    int tunedTokenMillis() {
        return tokenMillis.orElse(TUNED_TOKEN_MILLIS);
    }

    /** Returns whether a part needs the peer's file system. */
    boolean needsPeerFiles() {
        return has(Part.FILES)
                || has(Part.OUTAGE)
                || parts.stream().anyMatch(part -> EXTERNAL.contains(part) && part != Part.GUESTS);
    }

    /** Returns the node numbers, starting at 1. */
    List<Integer> numbers() {
        return IntStream.rangeClosed(1, nodes).boxed().toList();
    }

    /** Returns the sender counts to measure: one node and all nodes. */
    List<Integer> senders() {
        return List.of(1, nodes);
    }

    boolean has(Part part) {
        return parts.contains(part);
    }

    /** Returns whether a part runs {@code bench:*} commands in the nodes. */
    boolean needsBenchCommands() {
        return !EXTERNAL.containsAll(parts) || !losses.isEmpty();
    }

    /** Returns one series for each Quorate cluster. */
    List<Series> quorateSeries() {
        return features.size() > 1 ? List.of(Series.QUORATE, Series.SECOND) : List.of(Series.QUORATE);
    }

    /** Returns the features of a Quorate cluster, with {@code bench} if needed; empty for the node's default. */
    Optional<String> features(Series series) {
        return features.stream()
                .skip(series == Series.SECOND ? 1 : 0)
                .findFirst()
                .map(list ->
                        needsBenchCommands() && !List.of(list.split(",")).contains("bench") ? list + ",bench" : list);
    }

    /** Returns the time allowed for a start or a membership change. All nodes share this machine's processors. */
    Duration timeout() {
        return Duration.ofSeconds(45 + 15L * nodes);
    }
}

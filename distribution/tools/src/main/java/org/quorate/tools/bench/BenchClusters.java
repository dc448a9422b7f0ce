package org.quorate.tools.bench;

import java.io.PrintStream;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;

/** The Quorate clusters and the optional peer. If the peer fails, the run continues without it. */
final class BenchClusters {
    private final List<QuorateNodes> quorate;
    private final Map<Series, Long> beganNanos = new EnumMap<>(Series.class);
    private final boolean replacement;
    private final PrintStream progress;
    private @Nullable BenchCluster peer;
    private Optional<String> peerFailure = Optional.empty();

    /** A measurement to run on each cluster. */
    interface Measurement {
        void on(BenchCluster cluster) throws StartException, InterruptedException;
    }

    BenchClusters(List<QuorateNodes> quorate, Optional<CorosyncNodes> peer, boolean replacement, PrintStream progress) {
        this.quorate = quorate;
        this.peer = peer.orElse(null);
        this.replacement = replacement;
        this.progress = progress;
    }

    /** Returns the first Quorate cluster, for measurements without a peer. */
    QuorateNodes quorate() {
        return quorate.getFirst();
    }

    /** Returns whether these clusters replace those on which a part failed. */
    boolean isReplacement() {
        return replacement;
    }

    /** Returns the reason if the peer was excluded. */
    Optional<String> peerFailure() {
        return peerFailure;
    }

    /** Starts a cluster and waits until it is writable. */
    Startup.Times start(BenchOptions options, BenchCluster cluster) throws StartException, InterruptedException {
        var times = new Startup(options, cluster).all();
        beganNanos.put(cluster.series(), times.beganNanos());
        return times;
    }

    /** Returns the {@link System#nanoTime} of a cluster's {@link #start}. */
    long beganNanos(BenchCluster cluster) {
        return Objects.requireNonNull(beganNanos.get(cluster.series()));
    }

    /** Waits for the background work of all Quorate clusters. */
    void awaitQuiet() throws StartException, InterruptedException {
        for (QuorateNodes cluster : quorate) {
            cluster.awaitQuiet();
        }
    }

    /** Runs the measurement on Quorate, then on the peer. */
    void each(Measurement measurement) throws StartException, InterruptedException {
        onQuorate(measurement);
        onPeer(measurement);
    }

    void onQuorate(Measurement measurement) throws StartException, InterruptedException {
        for (QuorateNodes cluster : quorate) {
            measurement.on(cluster);
        }
    }

    void onPeer(Measurement measurement) throws InterruptedException {
        BenchCluster other = peer;
        if (other != null) {
            try {
                measurement.on(other);
            } catch (StartException e) {
                peerFailure = Optional.of(
                        other.name() + " failed and is excluded from the remaining measurements: " + e.getMessage());
                progress.println(peerFailure.get());
                peer = null;
                other.stop();
            }
        }
    }

    /** Stops all clusters. The shutdown hook may call this concurrently. */
    synchronized void stop() throws InterruptedException {
        for (QuorateNodes cluster : quorate) {
            cluster.stop();
        }
        stopPeer();
    }

    /** Stops the peer. Later measurements run on Quorate only. */
    synchronized void stopPeer() throws InterruptedException {
        BenchCluster other = peer;
        if (other != null) {
            other.stop();
            peer = null;
        }
    }
}

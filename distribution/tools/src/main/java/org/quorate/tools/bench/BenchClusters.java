package org.quorate.tools.bench;

import java.io.PrintStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;

/** The Quorate cluster and the optional peer. If the peer fails, the run continues without it. */
final class BenchClusters {
    private final QuorateNodes quorate;
    private final boolean replacement;
    private final PrintStream progress;
    private @Nullable BenchCluster peer;
    private Optional<String> peerFailure = Optional.empty();

    /** A measurement to run on each cluster. */
    interface Measurement {
        void on(BenchCluster cluster) throws StartException, InterruptedException;
    }

    BenchClusters(QuorateNodes quorate, Optional<CorosyncNodes> peer, boolean replacement, PrintStream progress) {
        this.quorate = quorate;
        this.peer = peer.orElse(null);
        this.replacement = replacement;
        this.progress = progress;
    }

    /** Returns the Quorate cluster, for measurements without a peer. */
    QuorateNodes quorate() {
        return quorate;
    }

    /** Returns whether these clusters replace those on which a part failed. */
    boolean isReplacement() {
        return replacement;
    }

    /** Returns the reason if the peer was excluded. */
    Optional<String> peerFailure() {
        return peerFailure;
    }

    /** Runs the measurement on Quorate, then on the peer. */
    void each(Measurement measurement) throws StartException, InterruptedException {
        measurement.on(quorate);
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

    /** Stops both clusters. The shutdown hook may call this concurrently. */
    synchronized void stop() throws InterruptedException {
        quorate.stop();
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

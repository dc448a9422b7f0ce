package org.quorate.tools.bench;

import java.io.PrintStream;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.quorate.launcher.StartException;

/** The Quorate cluster and the optional peer. If the peer fails, the run continues without it. */
final class BenchClusters {
    private final QuorateNodes quorate;
    private final PrintStream progress;
    private @Nullable BenchCluster peer;
    private Optional<String> peerFailure = Optional.empty();

    /** A measurement to run on each cluster. */
    interface Measurement {
        void on(BenchCluster cluster) throws StartException, InterruptedException;
    }

    BenchClusters(QuorateNodes quorate, Optional<CorosyncNodes> peer, PrintStream progress) {
        this.quorate = quorate;
        this.peer = peer.orElse(null);
        this.progress = progress;
    }

    /** Returns the Quorate cluster, for measurements without a peer. */
    QuorateNodes quorate() {
        return quorate;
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

    void stop() throws InterruptedException {
        quorate.stop();
        BenchCluster other = peer;
        if (other != null) {
            other.stop();
        }
    }
}

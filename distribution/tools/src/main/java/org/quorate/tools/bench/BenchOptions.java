package org.quorate.tools.bench;

import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The validated options of {@link BenchCommand}.
 *
 * @param nodes the cluster size; results for different sizes are not comparable
 * @param seconds the duration of each rate measurement
 * @param sizes message sizes in bytes
 * @param tokenMillis {@code totem.token} of both clusters
 * @param settings the file to use as {@code etc/quorate.json}
 * @param directory the work directory; empty for a temporary one
 * @param peerScripts the directory of the scripts that run corosync; empty without a peer
 * @param storeJars the directory of etcd's Java client
 * @param namespaces whether the Quorate nodes also run in network namespaces
 * @param losses packet loss percentages to measure
 */
record BenchOptions(
        int nodes,
        Set<Part> parts,
        int seconds,
        List<Integer> sizes,
        int repeat,
        TransportSettings transportSettings,
        int tokenMillis,
        Optional<Path> settings,
        Optional<Path> directory,
        boolean json,
        Optional<Path> peerScripts,
        Optional<Path> storeJars,
        boolean namespaces,
        List<Integer> losses) {
    static final int DEFAULT_NODES = 3;

    /** The parts of the benchmark. The last two run only on request. */
    enum Part {
        RING,
        FILES,
        START,
        FAILOVER,
        FAILURE,
        RECOVERY,
        STORES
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
}

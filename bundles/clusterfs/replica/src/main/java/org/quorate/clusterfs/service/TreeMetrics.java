package org.quorate.clusterfs.service;

import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.quorate.spi.metrics.MetricSink;
import org.quorate.spi.metrics.MetricSource;
import org.quorate.tree.TreeLock;

/** Reports the cluster file system from memory. */
@Component
public final class TreeMetrics implements MetricSource {
    /** Bounds the number of series. */
    private static final int MAX_NAMED_LOCKS = 100;

    private final ClusterTreeService service;

    /** Created by the component runtime. */
    @Activate
    public TreeMetrics(@Reference ClusterTreeService service) {
        this.service = service;
    }

    @Override
    public void collect(MetricSink sink) {
        // Not status(), which computes a checksum of all entries.
        var tree = service.host().tree();
        var limits = service.admission();
        sink.gauge("quorate_store_bytes", "Total size of all files.", (double) tree.bytes());
        sink.gauge("quorate_store_bytes_limit", "Limit of the total size.", (double) limits.maxBytes());
        sink.gauge("quorate_store_inodes", "Files and directories.", tree.entries());
        sink.gauge("quorate_store_inodes_limit", "Limit of files and directories.", limits.maxEntries());
        sink.gauge("quorate_store_version", "Version, which every change increases.", (double) tree.version());
        int self = service.localNodeId();
        sink.flag(
                "quorate_store_failed",
                "Whether this node cannot store changes: its database has failed, is stalled or is damaged.",
                service.problems().stream().anyMatch(problem -> problem.nodeId() == self && problem.blocksWrites()));
        service.host()
                .checksumMatched()
                .ifPresent(matched -> sink.flag(
                        "quorate_store_replica_hash_match",
                        "Whether the checksum matched that of the lowest member in the last hourly verification; absent"
                                + " before the first. A replica that differs synchronizes at once, and reports 0 until the next"
                                + " verification.",
                        matched));
        service.host().metrics().collect(sink);
        service.locks().stream()
                .filter(lock -> lock.holder() == self && !lock.expired())
                .map(TreeLock::name)
                .distinct()
                .sorted()
                .limit(MAX_NAMED_LOCKS)
                .forEach(name -> sink.gauge(
                        "quorate_lock_held",
                        "1 for each lock that this node holds; at most 100 series.",
                        1,
                        "lock",
                        name));
    }
}

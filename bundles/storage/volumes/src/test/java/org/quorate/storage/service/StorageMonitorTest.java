package org.quorate.storage.service;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.quorate.health.Finding;
import org.quorate.inventory.NodeDirectory;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.status.ClusterStatus;
import org.quorate.storage.StorageStatus;
import org.quorate.storage.StorageUsage;
import org.quorate.storage.Storages;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeSnapshot;

class StorageMonitorTest {
    private static final String KEY = "pve-storage-9.0/n1/nas";

    private final TreeMap<String, String> measured = new TreeMap<>();
    private List<StorageStatus> statuses = List.of();
    private String config = "";
    private final StorageMonitor monitor = new StorageMonitor(
            Site.fake(Storages.class, (_, _) -> statuses),
            Site.fake(
                    ClusterStatus.class,
                    (method, arguments) -> method.equals("put")
                            ? measured.put(
                                    ((String) arguments[0]).replace("rrd/", ""),
                                    new String((byte[]) arguments[1], UTF_8).replace("\0", ""))
                            : Optional.ofNullable(measured.get(arguments[0]))),
            new Definitions(Site.fake(ClusterTree.class, (_, _) -> snapshot()), "n1"),
            InstantSource.fixed(Instant.ofEpochSecond(1000)));

    private TreeSnapshot snapshot() {
        var tree = new MemoryTree();
        tree.texts().put("storage.cfg", config);
        return tree.snapshot();
    }

    @AfterEach
    void close() {
        monitor.close();
    }

    private void poll(@Nullable StorageUsage usage, @Nullable String problem) {
        statuses = List.of(
                new StorageStatus("nas", "nfs", true, Optional.ofNullable(usage), Optional.ofNullable(problem)));
        monitor.poll();
    }

    @Test
    void usageIsPublishedWhileTheStorageIsActive() {
        poll(null, null);
        assertThat(measured).isEmpty();
        poll(new StorageUsage(100, 10, 85), null);
        poll(new StorageUsage(100, 20, 75), null);
        assertThat(measured).containsExactly(Map.entry(KEY, "1000:100:20"));
        poll(null, "down");
        assertThat(measured).containsExactly(Map.entry(KEY, "1000:U:U"));
        poll(new StorageUsage(100, 20, 75), null);
        assertThat(measured).containsExactly(Map.entry(KEY, "1000:100:20"));
    }

    @Test
    void anotherPublisherHasPrecedenceUntilItStops() {
        for (var key : List.of(KEY, "pve2-storage/n1/nas")) {
            measured.clear();
            measured.put(key, "995:7:3");
            poll(new StorageUsage(100, 10, 85), null);
            assertThat(measured).containsExactly(Map.entry(key, "995:7:3"));
            measured.put(key, "900:7:3");
            poll(new StorageUsage(100, 10, 85), null);
            assertThat(measured).containsEntry(KEY, "1000:100:10");
        }
    }

    @Test
    void unsupportedKeysOfThisNodesStorageAreFindings() {
        config = """
                dir: full
                \tpath /a
                \tpreallocation full
                \tbwlimit default=10

                dir: sparse
                \tpath /b
                \tpreallocation off

                lvm: san
                \tvgname a
                \tbase iscsi:0.0.0

                lvm: elsewhere
                \tvgname b
                \tbase iscsi:0.0.1
                \tnodes n2

                plugin: other
                \tbwlimit default=10
                """;
        monitor.poll();
        assertThat(monitor.check())
                .extracting(finding -> finding.message().replaceFirst(" is not supported; .+", ""))
                .containsExactly("storage 'full': bwlimit", "storage 'full': preallocation", "storage 'san': base");
    }

    @Test
    void onlyALastingProblemAndAFullStorageAreFindings() {
        poll(null, null);
        poll(null, "down");
        assertThat(monitor.check()).isEmpty();
        poll(null, "down");
        assertThat(monitor.check()).extracting(Finding::message).containsExactly("storage 'nas' is inactive: down");
        poll(new StorageUsage(105, 90, 10), null);
        assertThat(monitor.check()).extracting(Finding::message).containsExactly("storage 'nas' is at least 90% full");
        poll(new StorageUsage(105, 89, 11), null);
        assertThat(monitor.check()).isEmpty();
    }

    @Test
    void anUnknownNodeIsReportedWithItsLine() {
        config = "dir: loc\n\tpath /a\n\tnodes n9 # typo\n";
        monitor.nodes = Site.fake(NodeDirectory.class, (_, _) -> Optional.empty());
        monitor.poll();
        assertThat(monitor.check()).singleElement().asString().contains("storage.cfg:3", "node 'n9'");
    }
}

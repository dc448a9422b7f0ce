package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Loading the cluster file system again changes no file, so neither the event log nor the history may record a change. */
@Tag("system")
@SharesCluster
class ReloadedStoreTest {
    private int markers;

    @Test
    void anUpdateOfTheStoreOrTheFileSystemRecordsNoChange(TestCluster cluster) throws Exception {
        Files.writeString(cluster.file(1, "storage.cfg"), "dir: kept\n\tpath /var/lib/vz\n");
        awaitPoll(cluster);
        var events = changes(cluster);
        var history = history(cluster);
        for (var bundle : List.of("org.quorate.clusterfs.sqlite", "org.quorate.clusterfs")) {
            assertThat(cluster.shell(2, "bundle:update " + bundle).exitCode()).isZero();
            awaitPoll(cluster);
            assertThat(changes(cluster)).as(bundle).isEqualTo(events);
            assertThat(history(cluster)).as(bundle).isEqualTo(history);
        }
    }

    /** Changes a file until n2 has recorded that twice, and so has polled all files in between. */
    private void awaitPoll(TestCluster cluster) throws Exception {
        long before = markerEvents(cluster);
        Await.until("n2 records changes of status.cfg", () -> {
            Files.writeString(cluster.file(1, "status.cfg"), "# " + ++markers + "\n");
            return markerEvents(cluster) >= before + 2;
        });
    }

    private static long markerEvents(TestCluster cluster) throws Exception {
        return events(cluster).stream()
                .filter(line -> line.contains("status.cfg"))
                .count();
    }

    private static List<String> changes(TestCluster cluster) throws Exception {
        return events(cluster).stream()
                .filter(line -> !line.contains("status.cfg"))
                .toList();
    }

    /** Reads the files, because the timeline corrects its times. */
    private static List<String> events(TestCluster cluster) throws Exception {
        var lines = new ArrayList<String>();
        try (var files = Files.list(cluster.home(2).resolve("log/events"))) {
            for (var file : files.filter(path -> path.toString().endsWith(".jsonl"))
                    .sorted()
                    .toList()) {
                lines.addAll(Files.readAllLines(file));
            }
        }
        lines.removeIf(line -> !line.matches(".*\"(config|store)\\.[a-z]+\".*}"));
        return lines;
    }

    private static String history(TestCluster cluster) throws Exception {
        Await.until(
                "the history has the file",
                () -> cluster.shell(2, "tree:history storage.cfg").exitCode() == 0);
        return cluster.shell(2, "tree:history storage.cfg").output();
    }
}

package org.quorate.storage.replication;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.pve.formats.GuestType;

class SchedulerTest {
    private final TestCluster cluster;
    private final TestCluster.Node node;

    SchedulerTest(@TempDir Path root) {
        cluster = new TestCluster(root);
        node = cluster.node("a");
    }

    @Test
    void failuresAreRetriedWithGrowingDelaysAcrossRestarts() throws Exception {
        int failures = 0;
        for (int seconds : List.of(30, 300, 600, 900, 1800, 1800)) {
            var status = node.tick();
            assertThat(status.failures()).isEqualTo(++failures);
            assertThat(status.error().orElseThrow()).contains("no disk to replicate");
            var next = status.nextSync().orElseThrow();
            assertThat(next)
                    .isEqualTo(cluster.now
                            .truncatedTo(ChronoUnit.SECONDS)
                            .plus(status.duration())
                            .plus(Duration.ofSeconds(seconds)));
            node.restart();
            cluster.now = next.minusSeconds(1);
            assertThat(node.tick().failures()).isEqualTo(failures);
            cluster.now = next;
        }
        assertThat(node.job().log().getLast()).contains("no disk to replicate");
    }

    @Test
    void aFailedRunIsRepeatedOnceSoonAfterTheTargetReturns() throws Exception {
        cluster.online = false;
        cluster.now = node.tick().nextSync().orElseThrow();
        assertThat(node.tick().failures()).isEqualTo(2);
        cluster.online = true;
        assertThat(node.tick().nextSync()).contains(cluster.now.plusSeconds(30));
        cluster.now = cluster.now.plusSeconds(30);
        assertThat(node.tick().failures()).isEqualTo(3);
        cluster.now = cluster.now.plusSeconds(60);
        assertThat(node.tick().failures()).isEqualTo(3);
    }

    @Test
    void aCopyIsOverdueHalfAnHourAfterItsTime() throws Exception {
        long time = cluster.now.getEpochSecond();
        new JobState("b", time, time, 0, 0, 0, "", false)
                .write(new StateFile(node.root.resolve("state/replication/jobs/100-0")));
        assertThat(node.tick().nextSync()).contains(Instant.parse("2026-01-05T10:15:00Z"));
        cluster.now = Instant.parse("2026-01-05T10:45:00Z");
        assertThat(node.job().problem()).isEmpty();
        cluster.now = cluster.now.plusSeconds(1);
        assertThat(node.job().problem().orElseThrow()).contains("overdue");
    }

    @ParameterizedTest
    @CsvSource({"disable, disabled", "schedule often, calendar event", "rate fast, number"})
    void aDisabledOrInvalidJobDoesNotRun(String line, String reason) throws Exception {
        cluster.files.merge("replication.cfg", "\t" + line + "\n", String::concat);
        assertThat(node.tick().lastTry()).isEmpty();
        assertThatThrownBy(node.job()::request).hasMessageContaining(reason);
    }

    @Test
    void aContainerIsReported() throws Exception {
        cluster.owner = "other";
        cluster.files.put(GuestType.LXC.path("a", 100), "");
        assertThat(node.tick().error().orElseThrow()).contains("containers are not replicated");
    }

    @Test
    void aJobOnZfsIsNeitherRunNorReversedNorRemoved() throws Exception {
        var job = "local: 100-0\n\tsource b\n\ttarget a\n\tremove_job full\n";
        cluster.files.putAll(Map.of("replication.cfg", job, "storage.cfg", "zfspool: tank\n\tpool tank\n"));
        cluster.settings.put("scsi0", "tank:vm-100-disk-0");
        assertThat(node.tick().lastTry()).isEmpty();
        assertThat(cluster.files).containsEntry("replication.cfg", job);
    }
}

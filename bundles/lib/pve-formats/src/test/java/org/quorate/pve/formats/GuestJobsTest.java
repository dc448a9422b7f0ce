package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

class GuestJobsTest {
    /** Guests 100 to 103 are on n1, and 103 is in a pool. */
    private static List<Long> covered(BackupJobs config) {
        assertThat(config.problems()).isEmpty();
        return LongStream.rangeClosed(100, 103)
                .filter(vmid -> config.jobs().stream()
                        .anyMatch(job ->
                                job.includes(vmid, "n1", Optional.of("shop").filter(_ -> vmid == 103))))
                .boxed()
                .toList();
    }

    private static List<Long> section(String keys) {
        return covered(
                BackupJobs.parse(("\uFEFFrealm-sync: r\r\n\trealm a\r\n\r\nvzdump: b\r\n\tschedule sat 02:00\r\n\t"
                                + keys.replace(";", "\r\n\t"))
                        .getBytes(UTF_8)));
    }

    private static List<Long> cron(String command) {
        return covered(
                BackupJobs.parseCron(("# jobs\nPATH=\"/usr/bin\"\n\n0 2 * * 6\troot " + command).getBytes(UTF_8)));
    }

    @Test
    void backupJobsSelectByIdPoolAndNode() {
        assertThat(section("vmid 100,102;exclude-path /a;exclude-path /b")).containsExactly(100L, 102L);
        assertThat(section("all 1;exclude 101")).containsExactly(100L, 102L, 103L);
        assertThat(section("pool shop")).containsExactly(103L);
        assertThat(section("all 1;node n2")).isEmpty();
        assertThat(section("all 1;enabled 0")).isEmpty();
        assertThat(cron("vzdump 100 101 --quiet 1 --notes-template 'of 102' --mode=stop 103"))
                .containsExactly(100L, 101L, 103L);
        assertThat(cron("vzdump --all --exclude 100,101")).containsExactly(102L, 103L);
        assertThat(cron("#vzdump --all 1")).isEmpty();
        assertThat(BackupJobs.parseCron("\n0 2 root vzdump 100".getBytes(UTF_8)).problems())
                .extracting(FormatProblem::line)
                .containsExactly(2);
    }

    @Test
    void replicationJobsAreTypedAndBadOnesAreReported() {
        var config = ReplicationConfig.parse("""
                local: 100-0
                \ttarget n2
                \trate 1.5
                \tcomment a%3A b

                local: 100-1
                \ttarget n2
                \tschedule often

                local: web
                \ttarget n2

                local: 101-0
                """.getBytes(UTF_8));
        assertThat(config.jobs()).extracting(ReplicationConfig.Job::id).containsExactly("100-0", "100-1");
        assertThat(config.jobs().getFirst().values()).isEqualTo(Map.of("target", "n2", "rate", 1.5, "comment", "a: b"));
        assertThat(config.problems()).extracting(FormatProblem::line).containsExactly(6, 8, 10, 13);
        for (var schedule : List.of(
                "*/15", "2,22:30", "mon..fri 7..18:00/15", "sat *-1..7 15:00", "sun", "daily", "*-*-* 1:00 UTC")) {
            assertThat(ReplicationConfig.KEYS.problem("schedule", schedule))
                    .as(schedule)
                    .isEmpty();
        }
    }

    @Test
    void anInvisibleCharacterInAnExcludedPathIsReported() {
        var file = "vzdump: b\n\tschedule daily\n\tall 1\n\texclude-path /a\n\texclude-path /b\u00a0\n";
        assertThat(BackupJobs.parse(file.getBytes(UTF_8)).problems())
                .singleElement()
                .asString()
                .contains("line 5", "U+00A0", "remove it");
    }
}

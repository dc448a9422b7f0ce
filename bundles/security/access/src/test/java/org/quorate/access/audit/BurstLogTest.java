package org.quorate.access.audit;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.quorate.status.ClusterLog;
import org.quorate.status.LogRecord;

class BurstLogTest {
    private static final Pattern NUMBER = Pattern.compile("([0-9]+) more, the last: login refused; .*");

    private final List<String> told = new ArrayList<>();
    private Instant now = Instant.ofEpochSecond(1_800_000_000);
    private final BurstLog audit = new BurstLog(
            new ClusterLog() {
                @Override
                public void log(int priority, String user, String tag, String message) {
                    told.add(user + " " + tag + " " + message);
                }

                @Override
                public List<LogRecord> newest(int max, Optional<String> user) {
                    return List.of();
                }
            },
            () -> now);

    private void go(Duration time) {
        now = now.plus(time);
        audit.tellCounted();
    }

    /** All that were told, one by one or as a number. */
    private int refused() {
        return told.stream()
                .map(line -> line.substring(line.indexOf(' ', line.indexOf(' ') + 1) + 1))
                .map(NUMBER::matcher)
                .mapToInt(number -> number.matches() ? Integer.parseInt(number.group(1)) : 1)
                .sum();
    }

    @Test
    void whoComesInAndWhoDoesNotIsToldWithTheAddress() {
        audit.accepted("rest", "ann@pve", "192.0.2.1");
        audit.refused("ssh", "eve\n root@pam", "192.0.2.2", "authentication failure");
        assertThat(told)
                .containsExactly(
                        "ann@pve rest logged in; rhost=192.0.2.1 user=ann@pve",
                        "eve??root@pam ssh login refused; rhost=192.0.2.2 user=eve??root@pam msg=authentication failure");
    }

    @Test
    void everyChangeIsLoggedOnOneLineWithItsOutcome() {
        for (int i = 0; i < 100; i++) {
            audit.completed("shell", "ann@pve", "tree:rm a\nb", "done");
        }
        assertThat(told).hasSize(100).containsOnly("ann@pve shell tree:rm a?b: done");
        audit.completed("rest", "ann@pve", "PUT " + "x".repeat(10_000), "403");
        assertThat(told).last().asString().hasSizeLessThan(600).endsWith("x...: 403");
    }

    @Test
    void aFloodIsToldByItsFirstAndThenAsANumber() {
        for (int i = 0; i < 10_000; i++) {
            audit.refused("rest", "u" + i + "@pve", "192.0.2.2", "authentication failure");
        }
        assertThat(told).hasSize(5);
        go(Duration.ofMinutes(1));
        assertThat(told).hasSize(6).last().asString().contains("9995 more, the last", "user=u9999@pve");
        audit.refused("rest", "ann@pve", "192.0.2.1", "authentication failure");
        assertThat(told).as("another place is told at once").hasSize(7);
    }

    @Test
    void aBurstExpiresWithoutATimer() {
        for (int i = 0; i < 5; i++) {
            audit.accepted("rest", "ann@pve", "192.0.2.1");
        }
        now = now.plus(Duration.ofHours(1));
        audit.accepted("rest", "ann@pve", "192.0.2.1");
        assertThat(told).hasSize(6);
    }

    @Test
    void oneThatLastsForDaysFromEverywhereLeavesTheLogToOthers() {
        for (int minute = 0; minute < 7 * 24 * 60; minute++) {
            for (int i = 0; i < 10; i++) {
                audit.refused("rest", "root@pam", "192.0.2." + (minute * 10 + i) % 250, "authentication failure");
            }
            go(Duration.ofMinutes(1));
        }
        assertThat(told).hasSizeLessThan(200);
        audit.close();
        assertThat(refused()).isEqualTo(7 * 24 * 60 * 10);
    }

    @Test
    void whoLooksAgainAndAgainIsToldSeldom() {
        for (int second = 0; second < 24 * 60 * 60; second += 10) {
            audit.read("rest", "ann@pve", "GET cluster/status: 200");
            go(Duration.ofSeconds(10));
        }
        assertThat(told).hasSizeLessThan(20).first().isEqualTo("ann@pve rest GET cluster/status: 200");
        audit.read("rest", "joe@pve", "GET nodes: 403");
        assertThat(told).last().as("others are told at once").isEqualTo("joe@pve rest GET nodes: 403");
        audit.close();
        assertThat(told).last().asString().matches("ann@pve rest [0-9]+ more, the last: GET cluster/status: 200");
    }

    @Test
    void afterSomeQuietTimeEachIsToldAgain() {
        for (int i = 0; i < 6; i++) {
            audit.accepted("rest", "ann@pve", "192.0.2.1");
        }
        go(Duration.ofMinutes(1));
        go(Duration.ofHours(1));
        assertThat(told).hasSize(6);
        audit.accepted("rest", "ann@pve", "192.0.2.1");
        assertThat(told).hasSize(7).last().asString().contains("rest logged in");
    }

    @Test
    void aRecordHasNoCredentials() {
        audit.completed("plugin", "ann@pve", "install https://ann:hunter2@example.org/", "failed: token=hunter2");
        audit.read("rest", "ann@pve", "GET acme?password=hunter2");
        assertThat(told)
                .hasSize(2)
                .allSatisfy(line -> assertThat(line).contains("***").doesNotContain("hunter2"));
    }
}

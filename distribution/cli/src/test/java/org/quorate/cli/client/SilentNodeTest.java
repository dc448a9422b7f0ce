package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.health.report.HealthReport;

class SilentNodeTest {
    @Test
    void aStoppedNodeIsExplainedFromItsFiles(@TempDir Path home) throws IOException {
        Files.writeString(Files.createDirectory(home.resolve("etc")).resolve("corosync.conf"), "totem {\n");
        Files.writeString(Files.createDirectory(home.resolve("log")).resolve("quorate.log"), """
                2027-01-01 10:00:00.000 ERROR   an earlier failure
                2027-01-01 10:00:01.000 ERROR   the disk is full
                \tat a.stack.Trace
                2027-01-01 10:00:02.000 INFO    stopped
                """);
        assertThat(SilentNode.isStopped(home)).isTrue();
        assertThat(SilentNode.isStopped(home.resolve("missing"))).isFalse();

        var report = SilentNode.stopped(home, home, "no node runs; start it with 'x'");
        assertThat(report.exitCode()).isEqualTo(HealthReport.EXIT_CRITICAL);
        assertThat(report.text())
                .containsSubsequence(
                        "is not running",
                        "Remedy: start it with 'x'",
                        "CRITICAL  configuration:",
                        "corosync.conf",
                        "the disk is full")
                .doesNotContain("an earlier failure");
    }

    @Test
    void invalidSettingsAreShown(@TempDir Path home) throws IOException {
        var file = Files.createDirectory(home.resolve("etc")).resolve("quorate.json");
        Files.writeString(file, "{\n\"a\": {},\n}\n");
        assertThat(SilentNode.stopped(home, home, "start it").text())
                .contains("CRITICAL  settings:", file + ":2:", "comma");
        Files.writeString(file, "{}");
        assertThat(SilentNode.stopped(home, home, "start it").text()).doesNotContain("settings");
    }

    @Test
    void theOwnerOfAHomeIsNamed(@TempDir Path home) {
        assertThat(NodeSocket.owner(home)).isEqualTo("the user " + System.getProperty("user.name"));
        assertThat(NodeSocket.owner(home.resolve("missing"))).isEqualTo("another user");
    }
}

package org.quorate.plugins.cluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.plugins.rollout.Answer;
import org.quorate.plugins.rollout.Answer.Stage;
import org.quorate.plugins.rollout.Artifact;
import org.quorate.plugins.rollout.Entry;
import org.quorate.plugins.rollout.PluginState;
import org.quorate.plugins.rollout.Report;
import org.quorate.plugins.rollout.Trial;

class JsonFormatTest {
    private static final Artifact JAR = new Artifact("1.0.0", "a".repeat(64), 7);

    @Test
    void reportsAndTheCommittedStateSurviveEncoding() {
        var trial = new Trial("id", "root@pam", "p", Optional.of(JAR), List.of(-1, 2), List.of(3));
        var report = new Report(
                true,
                List.of(new PluginState("p", "1.0.0", "", "faulty", "deploy", "\"quoted\"\n", "leading")),
                Set.of(JAR.sha256()),
                Map.of("p", "why"),
                Optional.of(trial),
                new Answer("id", Stage.FAILED, "problem"),
                40,
                true);
        assertThat(JsonFormat.report(JsonFormat.encode(report))).isEqualTo(report);
        var committed =
                Map.of("p", new Entry(JAR, Optional.of(JAR), true), "q", new Entry(JAR, Optional.empty(), false));
        assertThat(JsonFormat.committed(JsonFormat.encode(committed))).isEqualTo(committed);
    }

    @Test
    void aReleaseWithoutCanariesSeesOnlyTheStableVersion() {
        var next = new Artifact("2.0.0", "b".repeat(64), 7);
        var committed = Map.of(
                "p",
                new Entry(next, Optional.of(JAR), true, Set.of(2, -1)),
                "q",
                new Entry(next, Optional.empty(), true, Set.of(1)));
        var encoded = JsonFormat.encode(committed);
        assertThat(JsonFormat.committed(encoded)).isEqualTo(committed);
        assertThat(JsonFormat.committed(new String(encoded, UTF_8)
                        .replace("canaries", "unknown")
                        .getBytes(UTF_8)))
                .isEqualTo(Map.of("p", new Entry(JAR, Optional.empty(), false)));
    }

    @Test
    void anInvalidStateIsNeverReadAsEmpty() {
        var path =
                "{\"plugins\":{\"p\":{\"reversible\":true,\"current\":{\"version\":\"1\",\"bytes\":1,\"sha256\":\"../x\"}}}}";
        for (var text :
                List.of("{", "[]", "{}", "{\"plugins\":1}", "{\"plugins\":{\"p\":{}}}", "[".repeat(10_000), path)) {
            assertThatThrownBy(() -> JsonFormat.committed(text.getBytes(StandardCharsets.UTF_8)))
                    .isInstanceOf(IllegalArgumentException.class);
        }
    }
}

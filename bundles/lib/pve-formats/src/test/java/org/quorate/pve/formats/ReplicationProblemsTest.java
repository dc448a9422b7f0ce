package org.quorate.pve.formats;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplicationProblemsTest {
    private static ReplicationConfig parse(String text) {
        return ReplicationConfig.parse(text.getBytes(UTF_8));
    }

    @ParameterizedTest
    @ValueSource(strings = {"source n1 # here", "schedule */5\t# often", "rate 1#slow", "disable # for now"})
    void aTrailingCommentIsReportedOnce(String line) {
        var config = parse("local: 100-0\n\ttarget n2\n\t" + line + "\n\tcomment ticket #7\n");
        assertThat(config.problems()).singleElement().asString().contains("line 3:", "a line of its own");
        assertThat(config.unknownNodes(Set.of("n1", "n2"))).isEmpty();
    }

    @Test
    void aCommentAfterAHeaderIsReported() {
        assertThat(parse("local: 100-0 # web\n\ttarget n2\n").problems())
                .extracting(FormatProblem::line)
                .contains(1);
    }

    @Test
    void unknownNodesAreReportedWithTheirLines() {
        var config = parse("local: 100-0\n\ttarget n9\n\tsource n1\n\nlocal: 101-0\n\ttarget n1\n\tsource N1\n");
        assertThat(config.unknownNodes(Set.of("n1")))
                .extracting(FormatProblem::line)
                .containsExactly(2, 7);
    }
}

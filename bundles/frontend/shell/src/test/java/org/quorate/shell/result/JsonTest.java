package org.quorate.shell.result;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;
import org.quorate.quorum.QuorumExplanation;
import org.quorate.quorum.QuorumExplanation.Proof;
import org.quorate.quorum.QuorumExplanation.Source;
import org.quorate.quorum.QuorumStatus.Flag;
import org.quorate.quorum.QuorumStatus.Node;
import org.quorate.spi.command.ProgramResult;

class JsonTest {
    /** Also the REST API writes it so. */
    @Test
    void anExplanationIsTheDocumentThatEverySurfaceShows() {
        var at = Instant.ofEpochSecond(1_800_000_000);
        var there = new Source(1, "n1", 1, true, Optional.of(new Proof(at, "the token of ring 1.8")));
        var away = new Source(-1, "n2", 1, false, Optional.empty());
        var explanation = new QuorumExplanation(
                true,
                "enough",
                1,
                1,
                2,
                List.of(there, away),
                0,
                List.of("n1"),
                List.of(),
                List.of(),
                Optional.of(at),
                Optional.of("1.8"));
        assertThat(Json.of(explanation))
                .isEqualTo(
                        "{\"quorate\":true,\"reason\":\"enough\",\"required\":1,\"present\":1,\"expected\":2,\"sources\":["
                                + "{\"type\":\"node\",\"nodeid\":1,\"name\":\"n1\",\"votes\":1,\"counted\":true,"
                                + "\"last_proof\":{\"time\":1800000000,\"by\":\"the token of ring 1.8\"}},"
                                + "{\"type\":\"node\",\"nodeid\":4294967295,\"name\":\"n2\",\"votes\":1,\"counted\":false,\"last_proof\":null}],"
                                + "\"tolerated\":0,\"fatal\":[\"n1\"],\"blocked\":[],\"remedies\":[],\"since\":1800000000,\"event\":\"1.8\"}");
    }

    @Test
    void recordsAreObjectsAndWhatIsAbsentIsNull() {
        assertThat(Json.of(new Node(-1, 1, "n1", "192.0.2.1")))
                .isEqualTo("{\"nodeId\":4294967295,\"votes\":1,\"name\":\"n1\",\"address\":\"192.0.2.1\"}");
        assertThat(Json.of(List.of(Optional.empty(), OptionalInt.of(3), EnumSet.of(Flag.QUORATE), 0.5, Double.NaN)))
                .isEqualTo("[null,3,[\"QUORATE\"],0.5,null]");
        assertThat(Json.of(List.of())).isEqualTo("[]");
        assertThat(Json.of(null)).isEqualTo("null");
        assertThat(Json.of(7)).isEqualTo("7");
        assertThat(Json.of(true)).isEqualTo("true");
        assertThat(Json.of(Map.of("a", List.of(-5L, 1e-9, Map.of())))).isEqualTo("{\"a\":[-5,1.0E-9,{}]}");
    }

    @Test
    void textsCannotBreakOut() {
        assertThat(Json.of("a\"b\\c\nd\te\u0001")).isEqualTo("\"a\\\"b\\\\c\\nd\\te\\u0001\"");
    }

    @Test
    void aProgramThatFailedSaysWhy() {
        assertThat(Json.of(ProgramResult.failed("it cannot be"))).isEqualTo("{\"error\":\"it cannot be\"}");
        assertThat(Json.of(ProgramResult.of(0, "text", List.of("a")))).isEqualTo("[\"a\"]");
        assertThat(ExitCodes.of(ProgramResult.failed("x"))).isEqualTo(ExitCodes.FAILED);
    }
}

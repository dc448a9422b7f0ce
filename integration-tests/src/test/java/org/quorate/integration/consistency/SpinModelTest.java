package org.quorate.integration.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.integration.nodes.Program;
import org.quorate.integration.nodes.Requires;

/** Checks the rule of {@code docs/design/majority.md} exhaustively with Spin, and that each part of it is needed. */
@Tag("system")
class SpinModelTest {
    private static final Path MODELS = Path.of("src/test/spin").toAbsolutePath();
    private static final String VERIFY =
            "cd \"$1\" && spin \"$2\" -a \"$3\" && gcc \"$4\" -w -DSAFETY -DCOLLAPSE -DMEMLIM=2000 -o pan pan.c && ./pan -m100000 -w24";

    @TempDir
    Path directory;

    private String verify(String model, String definition, String optimization) throws Exception {
        Requires.programs("spin", "gcc");
        return new Program(Path.of("sh"))
                .run(
                        "-c",
                        VERIFY,
                        "sh",
                        directory.toString(),
                        "-D" + definition,
                        MODELS.resolve(model + ".pml").toString(),
                        optimization)
                .output();
    }

    @ParameterizedTest
    @CsvSource({"copies, WITH_ALL_PARTS", "two-nodes, WITH_ALL_PARTS", "two-nodes, WITHOUT_OVERRIDES"})
    void theRuleHolds(String model, String definition) throws Exception {
        assertThat(verify(model, definition, "-O1"))
                .contains("errors: 0")
                .doesNotContain("Search not completed", "max search depth too small");
    }

    @ParameterizedTest
    @CsvSource({
        "copies, WITHOUT_STORED_QUORUM, write_is_kept",
        "copies, WITHOUT_FORK, write_is_kept",
        "copies, WITHOUT_FENCING, fenced_copy_loses",
        "copies, WITHOUT_STORED_MAJORITY, later_work_wins",
        "copies, WITHOUT_ORIGIN, newcomer_loses",
        "two-nodes, WITHOUT_CURRENT_COPY, runs_once",
        "two-nodes, WITHOUT_ROLL_CALL, runs_once",
        "two-nodes, WITHOUT_REJECTION, runs_once",
        "two-nodes, WITHOUT_FENCE_DEVICE, runs_once",
        "two-nodes, WITHOUT_BRANCH_LOG, deletion_lasts"
    })
    void eachPartIsNeeded(String model, String definition, String assertion) throws Exception {
        assertThat(verify(model, definition, "-O0")).contains("assertion violated " + assertion);
    }
}

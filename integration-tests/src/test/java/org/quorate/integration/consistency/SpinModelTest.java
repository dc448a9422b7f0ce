package org.quorate.integration.consistency;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.integration.nodes.Program;
import org.quorate.integration.nodes.Requires;

/** Checks the rule of {@code docs/design/majority.md} exhaustively with Spin, and that each part of it is needed. */
@Tag("system")
class SpinModelTest {
    private static final Path MODEL = Path.of("src/test/spin/copies.pml").toAbsolutePath();
    private static final String VERIFY =
            "cd \"$1\" && spin \"$2\" -a \"$3\" && gcc \"$4\" -w -DSAFETY -DCOLLAPSE -DMEMLIM=2000 -o pan pan.c && ./pan -m100000 -w24";

    @TempDir
    Path directory;

    private String verify(String definition, String optimization) throws Exception {
        Requires.programs("spin", "gcc");
        return new Program(Path.of("sh"))
                .run("-c", VERIFY, "sh", directory.toString(), "-D" + definition, MODEL.toString(), optimization)
                .output();
    }

    @Test
    void theRuleHolds() throws Exception {
        assertThat(verify("WITH_ALL_PARTS", "-O1"))
                .contains("errors: 0")
                .doesNotContain("Search not completed", "max search depth too small");
    }

    @ParameterizedTest
    @CsvSource({
        "WITHOUT_STORED_QUORUM, write_is_kept",
        "WITHOUT_FORK, write_is_kept",
        "WITHOUT_FENCING, fenced_copy_loses",
        "WITHOUT_ORIGIN, newcomer_loses"
    })
    void eachPartIsNeeded(String definition, String assertion) throws Exception {
        assertThat(verify(definition, "-O0")).contains("assertion violated " + assertion);
    }
}

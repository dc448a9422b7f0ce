package org.quorate.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("system")
class JitPriorityTest {
    @ParameterizedTest
    @ValueSource(strings = {JitPriority.C1, JitPriority.C2})
    void theCompilersOfThisProcessArePreferred(String compiler) throws Exception {
        assumeTrue(Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0), "needs root");
        JitPriority.raise(compiler);
        assertThat(JitPriority.threads(compiler))
                .isNotEmpty()
                .allSatisfy(thread -> assertThat(nice(thread)).isEqualTo(-3));
    }

    /** See proc_pid_stat(5): the 19th field, where the second one may have blanks, but ends with the last parenthesis. */
    private static int nice(int thread) throws Exception {
        var line = Files.readString(Path.of("/proc/self/task/" + thread + "/stat"));
        return Integer.parseInt(line.substring(line.lastIndexOf(')') + 2).split(" ")[16]);
    }
}

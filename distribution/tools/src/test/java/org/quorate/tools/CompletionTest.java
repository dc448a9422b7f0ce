package org.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.cli.Help;

/** What bash completes is what the programs take. */
class CompletionTest {
    private static String bash(String script) throws IOException {
        var process = new ProcessBuilder("bash", "-c", ". ../src/completion/quorate; " + script)
                .redirectErrorStream(true)
                .start();
        return new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static List<String> completed(String words) throws IOException {
        var script =
                "COMP_WORDS=(" + words + "); COMP_CWORD=$((${#COMP_WORDS[@]} - 1)); _quorate; echo ${COMPREPLY[@]}";
        return List.of(bash(script).strip().split(" "));
    }

    @Test
    void eachOptionOfAProgramIsCompleted() throws IOException {
        for (var program : KnownOptions.all().entrySet()) {
            var completed =
                    List.of(bash("_quorate_options " + program.getKey()).strip().split(" "));
            assertThat(completed)
                    .as(program.getKey())
                    .containsAll(program.getValue())
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void eachCommandIsCompleted() throws IOException {
        assertThat(completed("quorate ''")).allMatch(Help.ALL::contains);
        assertThat(completed("/opt/quorate/bin/pvecm st")).containsExactly("status");
        assertThat(completed("quorate pvecm exp")).containsExactly("expected", "explain");
        assertThat(completed("quorate node --eng")).containsExactly("--engine");
        assertThat(completed("quorate node --engine c")).containsExactly("corosync");
    }
}

package org.quorate.integration.layers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.integration.nodes.Program;

/** Checks the help, man pages and completion that the build generates. */
class CommandHelpTest {
    private final Path share = Path.of("../distribution/target/quorate/share");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        help replication add | 0 | Usage: quorate replication add ID TARGET
        fence | 2 | Usage: quorate fence COMMAND
        node --help | 0 | restart
        qm | 0 | Usage: qm COMMAND
        fense check | 2 | did you mean fence?
        version --json | 0 | {"version":
        """)
    void theProgramAnswersWithoutANode(String line, int exitCode, String text) throws Exception {
        var result = Program.ofDistribution().run(line.split(" "));

        assertThat(result.output()).contains(text);
        assertThat(result.exitCode()).isEqualTo(exitCode);
    }

    @Test
    void everyNounHasASubject() throws Exception {
        assertThat(Program.ofDistribution().run("help").output())
                .as("add the noun to subjects.txt")
                .contains("plugin", "firewall")
                .doesNotContain("Other");
    }

    @Test
    void aManPageHasTheOptionsOfItsCommand() {
        var pages = share.resolve("man/man1");
        assertThat(pages.resolve("quorate-node.1"))
                .content()
                .startsWith(".TH QUORATE\\-NODE 1")
                .contains("\\fB\\-\\-engine ENGINE\\fR", "quorate(1)");
        assertThat(pages.resolve("quorate-plugin-new.1")).content().contains("\\-\\-package");
        assertThat(pages.resolve("quorate-replication-add.1")).content().contains("\\-\\-schedule");
        assertThat(pages.resolve("pvecm-add.1")).content().contains("\\-\\-fingerprint");
        assertThat(pages.resolve("pveum-user-token-add.1")).content().contains("\\-\\-privsep");
        assertThat(pages.resolve("quorate.1")).content().contains(".SH COMMANDS", "\\fBsimulate\\fR");
    }

    @ParameterizedTest
    @CsvSource({
        "quorate de, demo",
        "quorate plugin ne, new",
        "pvecm st, status",
        "quorate node res, restart",
        "quorate replication --home x add --sch, --schedule",
        "pvesh cr, create",
        "qm migrate --onl, --online",
        "ha-manager rel, relocate",
        "pveum user token add --pr, --privsep",
        "quorate pvecm exp, expected explain",
        "quorate node --eng, --engine",
        "quorate node --engine c, corosync",
        "pvecm add --fi, --fingerprint",
        "quorate import --d, --db",
        "corosync-cfgtool --rel, --reload"
    })
    void bashCompletes(String line, String expected) throws IOException {
        var program = line.split(" ")[0];
        var script = """
                . "$1"; COMP_LINE=$2; COMP_WORDS=($2); COMP_CWORD=$((${#COMP_WORDS[@]} - 1))
                registered=($(complete -p "${COMP_WORDS[0]}"))
                "${registered[-2]}"; echo "${COMPREPLY[@]}"
                """;
        var process = new ProcessBuilder(
                        "bash",
                        "-c",
                        script,
                        "bash",
                        share.resolve("bash-completion/completions/" + program).toString(),
                        line)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip())
                .isEqualTo(expected);
    }
}

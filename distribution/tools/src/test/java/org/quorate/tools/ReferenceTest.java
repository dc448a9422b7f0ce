package org.quorate.tools;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.CommandCatalog;
import org.quorate.cli.reference.ReferenceGenerator;
import org.quorate.launcher.StartException;
import picocli.CommandLine;

/** Checks the generated help, man pages and completion. It is in this module so that the model includes the tools. */
class ReferenceTest {
    @TempDir
    static Path share;

    @BeforeAll
    static void generate() throws IOException, StartException {
        System.setProperty("quorate.distribution", ".");
        ReferenceGenerator.generate(share);
    }

    @Test
    void helpListsEveryCommand() throws StartException {
        assertThat(CommandCatalog.group().model().getSubcommands())
                .containsOnlyKeys(
                        "node",
                        "shell",
                        "export",
                        "import",
                        "backup",
                        "restore",
                        "migrate",
                        "report",
                        "doctor",
                        "timeline",
                        "wait-quorate",
                        "version",
                        "netcheck",
                        "plugin",
                        "firewall",
                        "pvecm",
                        "pvesh",
                        "pveum",
                        "qm",
                        "pct",
                        "pvenode",
                        "pvesm",
                        "pvesr",
                        "ha-manager",
                        "corosync-cfgtool",
                        "corosync-quorumtool",
                        "corosync-cmapctl",
                        "demo",
                        "bench",
                        "simulate",
                        "ha-sim",
                        "help");
    }

    @Test
    void everyCommandAndOptionIsDescribed() throws StartException {
        assertDescribed(CommandCatalog.group().model());
    }

    private static void assertDescribed(CommandLine command) {
        var spec = command.getCommandSpec();
        assertThat(spec.usageMessage().header()).as(spec.qualifiedName()).isNotEmpty();
        if (!spec.name().startsWith("corosync-")) {
            assertThat(spec.args())
                    .filteredOn(argument -> !argument.hidden())
                    .allSatisfy(argument -> assertThat(argument.description())
                            .as("%s %s", spec.qualifiedName(), argument)
                            .isNotEmpty());
        }
        command.getSubcommands().values().forEach(ReferenceTest::assertDescribed);
    }

    @Test
    void aManPageHasTheOptionsOfItsCommand() {
        var pages = share.resolve("man/man1");
        assertThat(pages.resolve("quorate-node.1"))
                .content()
                .startsWith(".TH QUORATE\\-NODE 1")
                .contains("\\fB\\-\\-engine ENGINE\\fR", "quorate(1)");
        assertThat(pages.resolve("quorate-plugin-new.1")).content().contains("\\-\\-package");
        assertThat(pages.resolve("pvecm-add.1")).content().contains("\\-\\-fingerprint");
        assertThat(pages.resolve("pveum-user-token-add.1")).content().contains("\\-\\-privsep");
        assertThat(pages.resolve("quorate.1")).content().contains(".SH COMMANDS", "\\fBsimulate\\fR");
    }

    @ParameterizedTest
    @CsvSource({
        "quorate de, demo",
        "quorate plugin ne, new",
        "pvecm st, status",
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

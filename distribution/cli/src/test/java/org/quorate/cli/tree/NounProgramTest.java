package org.quorate.cli.tree;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.client.CommandClient;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.StartException;
import org.quorate.operations.declaration.CommandSyntax;
import org.quorate.operations.declaration.CommandSyntax.Argument;

class NounProgramTest {
    private static final Argument FILE = new Argument(List.of("file"), "FILE", "a file", true, false, List.of());
    private static final List<Argument> OPTIONS = List.of(
            new Argument(List.of("force", "f"), "", "at 100%", false, false, List.of()),
            new Argument(List.of("mode"), "MODE", "speed", false, true, List.of("fast", "slow")));
    private static final Catalog.Entry ADD = entry("user token add", "add", "");
    private static final Catalog CATALOG = Catalog.of(List.of(
            ADD,
            entry("user token create", "add", "user token add"),
            entry("plugin install", "", ""),
            entry("qm list", "list", "vm list"),
            entry("pvenode stopall", "stop", "")));

    private static Catalog.Entry entry(String words, String operation, String aliasOf) {
        return new Catalog.Entry(
                new CommandSyntax(split(words), "Do it.\nDetails.", List.of(FILE), OPTIONS, false), operation, aliasOf);
    }

    private static List<String> split(String line) {
        return List.of(line.split(" "));
    }

    @Test
    void theCatalogKeepsEveryDetail(@TempDir Path distribution) throws IOException, StartException {
        Files.createDirectory(distribution.resolve("lib"));
        CATALOG.write(distribution);

        assertThat(Catalog.read(distribution).entries("user")).hasSize(2).startsWith(ADD);
    }

    @Test
    void theProgramsOptionsEndAtTheDoubleDash() throws StartException {
        assertThat(ProgramOptions.parse("pct", split("exec --home /h 101 -- ls --help --home x")))
                .isEqualTo(new ProgramOptions(
                        Optional.of(Path.of("/h")), false, false, split("exec 101 -- ls --help --home x")));
    }

    @Test
    void aStatementContainsNoSyntaxOfItsArguments() {
        assertThat(CommandClient.statement("qm:set", List.of("100", "'; $(x)"), true))
                .isEqualTo("json (quorate:__call qm:set '100' '%27%3B+%24%28x%29')");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            qm | snapshot 100 a | 1 | qm snapshot: Quorate does not support this command
            pvenode | acme | 1 | pvenode acme: Quorate does not support this command; the commands are stopall
            qm | strat 100 | 2 | qm: unknown command strat; the commands are list
            qm | list --home | 2 | qm: --home needs
            pct | exec 101 --home /h -- | 2 | pct exec: the command is missing
            pct | enter 101 ls --home /h | 2 | pct enter: unexpected argument ls
            user | tokn --home /h | 2 | quorate user: unknown command tokn; the commands are token; did you mean token?
            user | token add | 2 | quorate user token add: FILE is missing
            user | token add a b | 2 | quorate user token add: unexpected argument 'b'
            plugin | install a --now | 2 | quorate plugin install: unknown option --now
            plugin | install a --mode x --mode y | 2 | quorate plugin install: --mode is given twice
            """)
    void mistakesAreReportedWithoutANode(String noun, String line, int code, String message) {
        assertThatThrownBy(() -> new NounProgram(CATALOG, noun, split(line)).run())
                .isInstanceOfSatisfying(StartException.class, failure -> {
                    assertThat(failure.exitCode()).isEqualTo(code);
                    assertThat(failure.lines().getFirst()).startsWith(message);
                });
    }

    @Test
    void aGogoMethodGetsItsOwnSpellingsAndAnAbsoluteFile() throws StartException {
        var install = Branch.of(CATALOG, "plugin").child("install");

        assertThat(CheckedArguments.of(install, split("a.jar --mo=fast -f")))
                .containsExactly(
                        "--force",
                        "--mode",
                        "fast",
                        Path.of("a.jar").toAbsolutePath().toString());
        assertThat(CheckedArguments.of(install, split("/a.jar --force 0"))).containsExactly("/a.jar");
    }

    @Test
    void helpShowsTheDeclarationAndOmitsAliases() {
        var token = Branch.of(CATALOG, "user").child("token");

        assertThat(Commands.help(BranchModel.of(token)))
                .containsPattern("add +Do it")
                .doesNotContain("create");
        assertThat(Commands.help(BranchModel.of(token.child("add"))))
                .contains(
                        "quorate user token add FILE [OPTIONS]",
                        "Details.",
                        "at 100%",
                        "speed; one of fast, slow",
                        "--json",
                        "--home");
    }
}

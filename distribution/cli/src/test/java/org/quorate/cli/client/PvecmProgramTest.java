package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.cli.options.Commands;
import org.quorate.launcher.StartException;
import org.quorate.provisioning.operation.LinkAddresses;

class PvecmProgramTest extends PvecmCatalog {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "status | pvecm:status",
                "nodes --json | json (pvecm:nodes)",
                "expected --json 1 | json (pvecm:expected '1')",
                "explain -without=n1,n2 | pvecm:explain --without 'n1,n2'",
                "token -minutes 5 | pvecm:token --minutes '5'",
                "addnode n2 -ring1_addr localhost,priority=3 --force 1 -votes 2 | pvecm:addnode --link1 '127.0.0.1,priority=3' --votes '2' --force 'n2'",
                "delnode -- @n2 | pvecm:delnode '@n2'",
                "updatecerts --force=0 -silent | pvecm:updatecerts --silent",
                "config apply /a/b --confirm-within 2m | pvecm:config 'apply' '/a/b' --confirm-within '2m'",
                "config confirm --force | pvecm:config 'confirm' --force",
                "config plan /a/b | pvecm:config 'plan' '/a/b'",
                "netcheck n1 --json --count 7 n2 --long | pvecm:netcheck --json --count '7' --long 'n1' 'n2'"
            })
    void aCommandIsTranslatedForTheShellOfTheNode(String given, String expected) throws StartException {
        var arguments = new LegacyOptions(LinkAddresses.system(), _ -> {}).normalized(List.of(given.split(" ")));
        var command = (RemoteCommand) PvecmProgram.command(arguments.getFirst());
        assertThat(Commands.parse("pvecm", command, arguments.subList(1, arguments.size()))
                        .commandLine())
                .isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '"',
            value = {
                "ad | 1 | unknown command ad; 'pvecm help'",
                "help ad | 1 | unknown command ad; 'pvecm help'",
                "status --force | 1 | unknown option --force",
                "status n1 | 1 | unexpected n1",
                "delnode | 1 | NAME is missing",
                "config try f | 1 | must be plan, apply, confirm, revert or status",
                "config apply | 1 | FILE is missing",
                "config confirm f | 1 | takes no FILE",
                "config plan f --confirm-within 2m | 1 | only for apply",
                "config apply f --force | 1 | only for confirm",
                "keygen f -s 1 | 1 | -s: found 1",
                "netcheck --count 0 | 2 | --count: found 0",
                "--home /missing netcheck --count 0 | 2 | --count: found 0"
            })
    void usageErrorsHaveExitCodeOneExceptForNetcheck(String given, int code, String message) {
        assertThatThrownBy(() -> PvecmProgram.run(List.of(given.split(" "))))
                .isInstanceOfSatisfying(
                        StartException.class, e -> assertThat(e.exitCode()).isEqualTo(code))
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource({"1, true", "--yes 1, false"})
    void yesOnlySuppressesTheQuestion(String given, boolean asks) throws StartException {
        var command =
                Commands.parse("pvecm", new DeclaredRemoteCommand(CATALOG, "expected"), List.of(given.split(" ")));

        assertThat(command.asksFirst()).isEqualTo(asks);
        assertThat(command.commandLine()).isEqualTo("pvecm:expected '1'");
    }

    @Test
    void theCommandOfATunnelKeepsItsArguments() {
        var line = Commands.model("pvecm mtunnel", new TunnelProgram());
        var result = line.parseArgs("--run-command", "--", "ls", "--help", "--", "--home", "@f");
        assertThat(result.isUsageHelpRequested()).isFalse();
        assertThat(result.matchedPositionalValue(0, List.<String>of()))
                .containsExactly("ls", "--help", "--", "--home", "@f");
    }

    @Test
    void helpListsTheCommandsOrTheOptionsOfOne() throws StartException {
        assertThat(help()).contains("delnode", "mtunnel").doesNotContain("--force");
        assertThat(help("keygen")).contains("pvecm keygen", "Length of the key").doesNotContain("--force");
        assertThat(help("--verbose")).contains("Length of the key", "--force");
    }

    private static String help(String... arguments) throws StartException {
        return Commands.parse("pvecm help", new PvecmHelp(), List.of(arguments)).text();
    }

    @Test
    void aSingleQuoteInAValueStaysText() {
        assertThat(new ShellCommand("delnode").argument("a'b {1,2}")).hasToString("pvecm:delnode 'a'\\''b {1,2}'");
    }
}

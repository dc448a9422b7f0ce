package org.quorate.cli.pve;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.launcher.StartException;

@Timeout(60)
class PveProgramTest {
    @TempDir
    Path directory;

    private static List<String> split(String line) {
        return List.of(line.split(" "));
    }

    @Test
    void theProgramsOptionsEndAtTheDoubleDash() throws StartException {
        assertThat(Invocation.parse("pct", split("exec --home /h 101 -- ls --help --home x")))
                .isEqualTo(new Invocation(
                        Optional.of(Path.of("/h")), false, false, split("exec 101 -- ls --help --home x")));
    }

    @Test
    void aStatementContainsNoSyntaxOfItsArguments() {
        assertThat(Invocation.statement("qm:set", List.of("100", "'; $(x)"), true))
                .isEqualTo("json (quorate:__call qm:set '100' '%27%3B+%24%28x%29')");
    }

    @ParameterizedTest
    @CsvSource({
        "qm, snapshot 100 a, 1, qm snapshot: Quorate does not support this command",
        "qm, strat 100, 2, qm: unknown command strat; the commands are list",
        "qm, list --home, 2, qm: --home needs",
        "pct, exec 101 --home /h --, 2, pct exec: the command is missing",
        "pct, enter 101 ls --home /h, 2, pct enter: unexpected argument ls"
    })
    void mistakesAreReportedWithoutANode(String program, String line, int code, String message) {
        assertThatThrownBy(() -> PveProgram.run(program, split(line)))
                .isInstanceOfSatisfying(StartException.class, failure -> {
                    assertThat(failure.exitCode()).isEqualTo(code);
                    assertThat(failure.lines().getFirst()).startsWith(message);
                });
    }

    @ParameterizedTest
    @CsvSource({"pvenode, acme, stopall", "pvesm, add, ; define storage with pvesh below /storage."})
    void anUnsupportedCommandEndsWithItsAlternatives(String program, String command, String end) {
        assertThatThrownBy(() -> Manual.of(program).require(command))
                .isInstanceOfSatisfying(
                        StartException.class,
                        failure -> assertThat(failure.lines().getFirst()).endsWith(end));
    }

    @Test
    void theCommandOfExecIsNeverAnOption() throws StartException {
        assertThat(new GuestTerminal("pct", "exec", directory).request(split("101 ls --iface")))
                .isEqualTo(split("enter 101 -- ls --iface"));
    }

    @Test
    void everyProgramHasAScriptAndAManual() {
        assertThat(PveProgram.NAMES).allSatisfy(name -> {
            assertThat(Path.of("../src/bin", name)).isExecutable();
            assertThat(PveProgram.group(name).fullHelp()).contains("Usage: " + name);
        });
    }

    @Test
    void theSerialRelayEndsAtCtrlOAndDoesNotSendIt() throws IOException {
        try (var server = listen();
                var client = SocketChannel.open(server.getLocalAddress());
                var guest = server.accept()) {
            var input = new ByteArrayInputStream("ls\n\u000frest".getBytes(UTF_8));
            new SerialRelay(client, input, new ByteArrayOutputStream()).run();
            assertThat(Channels.newInputStream(guest)).hasBinaryContent("ls\n".getBytes(UTF_8));
        }
    }

    @Test
    void theSerialRelayPrintsTheReplyAfterTheEndOfTheInput() throws IOException {
        try (var server = listen();
                var client = SocketChannel.open(server.getLocalAddress());
                var guest = server.accept()) {
            guest.write(ByteBuffer.wrap("login: ".getBytes(UTF_8)));
            var output = new ByteArrayOutputStream();
            new SerialRelay(client, new ByteArrayInputStream(new byte[0]), output).run();
            assertThat(output.toString(UTF_8)).isEqualTo("login: ");
        }
    }

    private ServerSocketChannel listen() throws IOException {
        return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                .bind(UnixDomainSocketAddress.of(directory.resolve("s")));
    }
}

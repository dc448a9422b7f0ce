package org.quorate.cli.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.launcher.StartException;

/** Failures of {@code pvecm add} before the cluster is changed. */
class JoinCommandTest {
    @TempDir
    Path home;

    private void join(String host, String name, String link) throws StartException {
        PvecmProgram.run(
                List.of("--home", home.toString(), "add", host, "--name", name, "--link0", link, "--token", "x"));
    }

    @ParameterizedTest
    @CsvSource({
        "a{b, n2, must be HOST or HOST:PORT",
        "http://a, n2, must be HOST or HOST:PORT",
        "a:99999, n2, must be HOST or HOST:PORT",
        "a b, n2, must be HOST or HOST:PORT",
        "a, n/2, must be letters",
        "a, -, must be letters",
        "a, n 2, must be letters"
    })
    void invalidArgumentsAreRefused(String host, String name, String message) {
        assertThatThrownBy(() -> join(host, name, "127.0.0.1"))
                .isInstanceOf(StartException.class)
                .hasMessageContaining(message);
    }

    @Test
    void allLocalProblemsAreReportedTogether() throws IOException {
        Files.createDirectories(home.resolve("etc"));
        Files.createFile(home.resolve("etc/corosync.conf"));
        assertThatThrownBy(() -> join("127.0.0.1:1", "n2", "192.0.2.1"))
                .hasMessageContaining("already exists")
                .hasMessageContaining("192.0.2.1 is not an address of this machine")
                .hasMessageContaining("127.0.0.1:1 does not respond");
        assertThat(home.resolve("etc/authkey")).doesNotExist();
    }

    @Test
    void noPasswordIsReadForAnUnreachableMember() {
        var input = System.in;
        var password = new ByteArrayInputStream(new byte[] {'x', '\n'});
        System.setIn(password);
        try {
            assertThatThrownBy(() -> PvecmProgram.run(List.of(
                            "--home", home.toString(), "add", "127.0.0.1:1", "--name", "n2", "--link0", "127.0.0.1")))
                    .hasMessageContaining("127.0.0.1:1 does not respond");
        } finally {
            System.setIn(input);
        }
        assertThat(password.available()).isEqualTo(2);
    }

    @Test
    void anUnreachableMemberIsNamed() {
        assertThatThrownBy(() -> PvecmProgram.run(List.of(
                        "--home",
                        home.toString(),
                        "add",
                        "127.0.0.1:1",
                        "--name",
                        "n2",
                        "--link0",
                        "127.0.0.1",
                        "--token",
                        "x")))
                .hasMessageContaining("127.0.0.1:1 does not respond");
        assertThat(home.resolve("etc")).doesNotExist();
    }
}

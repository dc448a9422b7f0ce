package org.quorate.guest.qemu;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.quorate.guest.qemu.TinyGuest.TIMEOUT;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Gives the client the replies of a faulty or hostile guest. */
@Timeout(60)
class AgentTest {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void skipsWhatAnEarlierClientHasLeft() throws Exception {
        var stale = "x".repeat(3 << 20) + "\n{\"return\": 1}\n{\"ret";
        assertThat(ask(stale, "{\"return\": [2, null, 1e999999999]}\n", TIMEOUT))
                .isEqualTo(List.of(2L, Double.MAX_VALUE));
    }

    @Test
    void refusesInvalidAndExcessiveReplies() {
        Map.of(
                        "{\"return\": \"" + "x".repeat(2 << 20),
                        "exceeds 1 MiB",
                        "[".repeat(100_000),
                        "16 levels",
                        "[" + "{},".repeat(200_000),
                        "100000 values",
                        "{\"return\": ",
                        "not valid JSON",
                        "",
                        "not valid JSON",
                        "7",
                        "not a JSON object",
                        "{\"error\": {\"desc\": \"\\u001b[2J\\nTASK OK\"}}",
                        "refused info: ?[2J?TASK OK")
                .forEach((reply, problem) -> assertThatThrownBy(() -> ask("", reply + "\n", TIMEOUT))
                        .isInstanceOf(IOException.class)
                        .hasMessageContaining(problem));
    }

    @Test
    void givesUpOnAnUnfinishedReply() {
        assertThatThrownBy(() -> ask("", "{", Duration.ofMillis(50))).hasMessageContaining("did not reply to info");
    }

    private Object ask(String stale, String reply, Duration timeout) throws Exception {
        var files = new MachineFiles(directory);
        Files.deleteIfExists(files.agent());
        try (var executor = Executors.newSingleThreadExecutor();
                var server = ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                        .bind(UnixDomainSocketAddress.of(files.agent()))) {
            var _ = executor.submit(() -> {
                try (var client = server.accept()) {
                    var input = new BufferedReader(new InputStreamReader(Channels.newInputStream(client), UTF_8));
                    var token = String.valueOf(input.readLine()).replaceAll("[^0-9]", "");
                    Channels.newOutputStream(client)
                            .write((stale + "{\"return\": " + token + "}\n" + reply).getBytes(UTF_8));
                    return input.lines().count();
                }
            });
            try (var agent = Agent.connect(files, TIMEOUT)) {
                return agent.execute("info", Map.of(), timeout);
            }
        }
    }
}

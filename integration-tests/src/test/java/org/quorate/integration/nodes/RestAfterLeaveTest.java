package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Creating and leaving a cluster restart the framework within the process. The API must return at the same port. */
@Tag("system")
class RestAfterLeaveTest {
    private static final int ROUNDS = Boolean.getBoolean("quorate.long") ? 10 : 1;
    private static final String PATH = "access/ticket";

    private final Program program = Program.ofDistribution();

    @Test
    void theApiReturnsAfterEachRestartOfTheFramework(@TempDir Path directory) throws Exception {
        String server;
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            server = "127.0.0.1:" + free.getLocalPort();
        }
        var home = directory.resolve("home");
        var node = program.start(
                directory.resolve("output"), "node", "--home", home.toString(), "--name", "n1", "--rest", server);
        try {
            awaitApi(home, server);
            for (int i = 0; i < ROUNDS; i++) {
                underRequests(home, server, "create", "again", "--link0", "127.0.81.1");
                underRequests(home, server, "leave");
            }
        } finally {
            node.destroy();
            node.onExit().join();
        }
    }

    /** The server of the previous framework can still hold the port. */
    @Test
    void theApiStartsWhenItsPortBecomesFree(@TempDir Path directory) throws Exception {
        var home = directory.resolve("home");
        var occupant = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
        var server = "127.0.0.1:" + occupant.getLocalPort();
        var node = program.start(
                directory.resolve("output"), "node", "--home", home.toString(), "--name", "n1", "--rest", server);
        try {
            try (occupant) {
                Await.match("Address already in use", () -> Files.readString(home.resolve("log/quorate.log")));
            }
            awaitApi(home, server);
        } finally {
            node.destroy();
            node.onExit().join();
        }
    }

    private void underRequests(Path home, String server, String... command) throws Exception {
        try (var api = client(home, server)) {
            api.headers = new String[] {"Cookie", "anonymous=1"};
            var requests = new RequestStream(api, List.of(PATH, PATH));
            try (requests) {
                requests.step = command[0];
                var result =
                        program.run(Stream.of(List.of("pvecm"), List.of(command), List.of("--home", home.toString()))
                                .flatMap(List::stream)
                                .toArray(String[]::new));
                assertThat(result.exitCode()).as(result.toString()).isZero();
                awaitApi(home, server);
            }
            assertThat(requests.violations()).isEmpty();
            assertThat(requests.outcomes()).containsKeys("200", "refused");
        }
    }

    private static void awaitApi(Path home, String server) {
        Await.until("the API answers", () -> {
            try (var api = client(home, server)) {
                return api.call("GET", PATH, "").statusCode() == 200;
            }
        });
    }

    private static ApiClient client(Path home, String server) throws Exception {
        return new ApiClient(
                server, ShellCalls.run(home, "tree:cat pve-root-ca.pem").output());
    }
}

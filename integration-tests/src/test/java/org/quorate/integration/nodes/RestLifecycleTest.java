package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import com.example.rest.AmbiguousResource;
import com.example.rest.FaultyResource;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** While the parts of the API stop, start and are replaced, each connection is refused or answered properly, and the API returns. */
@Tag("system")
class RestLifecycleTest {
    private static final String PASSWORD = "a long secret";
    private static final String PLUGIN = "com.example.lifecycle";
    private static final int ROUNDS = Boolean.getBoolean("quorate.long") ? 5 : 1;

    /** An operation of the core and of a feature, a built-in resource, and the resource of a plugin. */
    private static final List<String> PATHS =
            List.of("version", "cluster/ha/resources", "access/ticket", "cluster/faulty/record");

    @TempDir
    static Path directory;

    private static Process node;
    private static ApiClient api;
    private static int port;

    private interface Steps {
        void run(RequestStream requests) throws Exception;
    }

    @BeforeAll
    static void start() throws Exception {
        deploy("1.0.0");
        try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            port = free.getLocalPort();
        }
        var program = Program.ofDistribution();
        node = program.start(
                directory.resolve("output"),
                "node",
                "--home",
                home().toString(),
                "--name",
                "n1",
                "--rest",
                "127.0.0.1:" + port);
        Await.until("the API listens", () -> ShellCalls.run(home(), "rest:port").exitCode() == 0);
        api = new ApiClient("127.0.0.1:" + port, shell("tree:cat pve-root-ca.pem"));
        var password = Files.writeString(directory.resolve("password"), PASSWORD + "\n");
        program.run(password.toFile(), "shell", "--home", home().toString(), "-c", "pveum:passwd root@pam");
        api.login("root@pam", PASSWORD);
        awaitRoutes();
    }

    @AfterAll
    static void stop() {
        if (api != null) {
            api.close();
        }
        node.destroy();
        node.onExit().join();
    }

    @Test
    void theServerAndItsWhiteboardRestart() throws Exception {
        restart("org.quorate.rest", "org.eclipse.osgitech.rest.servlet.whiteboard", "org.apache.felix.http.jetty12");
    }

    @Test
    void theBundlesBehindTheRoutesRestart() throws Exception {
        restart("org.quorate.access", "org.quorate.clusterfs", "org.quorate.ha");
    }

    @Test
    void aPluginIsReplaced() throws Exception {
        underRequests(requests -> {
            for (int i = 1; i <= 2 * ROUNDS; i++) {
                requests.step = "version 1.0." + i;
                deploy("1.0." + i);
                Await.match(PLUGIN + "[^\\n]*1.0." + i + "[^\\n]*active", () -> shell("plugin:list"));
                awaitRoutes();
            }
        });
    }

    @Test
    void thePortClosesAndOpens() throws Exception {
        var outcomes = underRequests(requests -> {
            for (int i = 0; i < 10 * ROUNDS; i++) {
                requests.step = "rest:stop";
                shell("rest:stop");
                shell("rest:start");
                awaitRoutes();
            }
        });
        assertThat(outcomes).contains("refused");
    }

    @Test
    void aNewCertificateInterruptsNoRequest() throws Exception {
        var outcomes = underRequests(requests -> {
            requests.step = "new certificate";
            var before = certificate();
            shell("pvecm:updatecerts --force");
            Await.until("the certificate has changed", () -> !certificate().equals(before));
            awaitRoutes();
        });
        assertThat(outcomes).containsExactly("200");
    }

    @Test
    void theApiReturnsWhenItsPortIsFreeAgain() throws Exception {
        shell("rest:stop");
        try (var _ = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            var refused = ShellCalls.run(home(), "rest:start");
            assertThat(refused.exitCode()).isNotZero();
            assertThat(refused.output()).contains("cannot listen on 127.0.0.1:" + port, "Address already in use");
        }
        awaitRoutes();
    }

    @Test
    void theApiReturnsAfterItsApplicationCouldNotBeBuilt() throws Exception {
        underRequests(requests -> {
            requests.step = "ambiguous resource";
            var jar = home().resolve("deploy/ambiguous.jar");
            TestPlugin.of("com.example.ambiguous", "1.0.0", AmbiguousResource.class)
                    .write(jar);
            Await.match(
                    "(?i)ambiguous \\(sub-\\)resource method",
                    () -> Files.readString(home().resolve("log/quorate.log")));
            Files.delete(jar);
            Await.until("the plugin is removed", () -> !shell("plugin:list").contains("com.example.ambiguous"));
            awaitRoutes();
        });
    }

    @Test
    void errorsOfTheHttpServerAreJson() throws Exception {
        var reply = api.file("GET", "/api2/json/version", "X-Padding", "x".repeat(100_000));
        assertThat(reply.statusCode()).isEqualTo(431);
        assertThat(reply.body()).startsWith("{\"data\":null,\"message\":");
    }

    private static void restart(String... bundles) throws Exception {
        underRequests(requests -> {
            for (int i = 0; i < ROUNDS; i++) {
                for (var bundle : bundles) {
                    for (var command : List.of(
                            "bundle:stop %1$s; bundle:start %1$s; bundle:stop %1$s; bundle:start %1$s",
                            "bundle:update %s")) {
                        requests.step = command.formatted(bundle);
                        shell(requests.step);
                        awaitRoutes();
                    }
                }
            }
        });
    }

    /** Returns the kinds of outcomes that occurred. */
    private static List<String> underRequests(Steps steps) throws Exception {
        var requests = new RequestStream(api, PATHS);
        try (requests) {
            Await.until("requests are answered", () -> requests.outcomes().containsKey("200"));
            steps.run(requests);
        }
        assertThat(requests.violations()).isEmpty();
        return List.copyOf(requests.outcomes().keySet());
    }

    private static void awaitRoutes() {
        PATHS.forEach(path -> Await.match("^200", () -> {
            var reply = api.call("GET", path, "");
            return reply.statusCode() + " " + reply.body();
        }));
    }

    private static Object certificate() throws Exception {
        try (var socket = api.connect()) {
            socket.startHandshake();
            socket.getSession().invalidate(); // a resumed session has the old certificate
            return socket.getSession().getPeerCertificates()[0];
        }
    }

    private static void deploy(String version) throws Exception {
        TestPlugin.of(PLUGIN, version, FaultyResource.class)
                .write(Files.createDirectories(home().resolve("deploy")).resolve("lifecycle.jar"));
    }

    private static Path home() {
        return directory.resolve("home");
    }

    private static String shell(String command) throws Exception {
        var result = ShellCalls.run(home(), command);
        assertThat(result.exitCode()).as(command + ": " + result).isZero();
        return result.output();
    }
}

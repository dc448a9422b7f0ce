package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.example.rest.FakeVersion;
import com.example.rest.FaultyResource;
import java.net.ConnectException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Plugins that add REST routes, and the routes and programs that install plugins, on a standalone node. */
@Tag("system")
class RestPluginsTest {
    private static final Program PROGRAM = Program.ofDistribution();

    @TempDir
    static Path directory;

    private static Process node;
    private static ApiClient api;

    @BeforeAll
    static void start() throws Exception {
        Files.writeString(Files.createDirectories(home().resolve("etc")).resolve("quorate.json"), """
                {"org.quorate.rest": {"plugin.timeout.seconds": 3}}
                """);
        node = PROGRAM.start(
                directory.resolve("output"),
                "node",
                "--home",
                home().toString(),
                "--name",
                "n1",
                "--rest",
                "127.0.0.1:0");
        Await.until("the API listens", () -> shell("rest:port").exitCode() == 0);
        api = new ApiClient(
                "127.0.0.1:" + shell("rest:port").output().strip(),
                shell("tree:cat pve-root-ca.pem").output());
        var password = Files.writeString(directory.resolve("password"), "a long secret\n")
                .toFile();
        assertThat(PROGRAM.run(password, "shell", "--home", home().toString(), "-c", "pveum:passwd root@pam")
                        .exitCode())
                .isZero();
        api.login("root@pam", "a long secret");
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
    void faultsOfAResourceStayInsideThePlugin() throws Exception {
        var jar = TestPlugin.of("com.example.faulty", "1.0.0", FaultyResource.class)
                .write(directory.resolve("faulty.jar"));
        assertThat(result(api.upload("cluster/plugins", Files.readAllBytes(jar)).body()))
                .contains("\"exitstatus\":\"OK\"");
        Await.match("\\{\"data\":\\[\\{\"user\":\"root@pam\",\"known\":1}]}", () -> get("cluster/faulty/record"));
        assertThat(get("cluster/faulty/null")).isEqualTo("{\"data\":null}");
        assertThat(api.call("GET", "cluster/faulty/missing", "").statusCode()).isEqualTo(404);
        assertThat(get("cluster/plugins")).contains("\"state\":\"active\"");

        assertThat(get("cluster/faulty/error")).contains("plugin com.example.faulty failed");
        assertThat(log())
                .contains("plugin com.example.faulty 1.0.0: FaultyResource.get threw java.lang.NoClassDefFoundError");
        assertThat(get("cluster/faulty/block")).contains("plugin com.example.faulty failed");
        Await.match("FaultyResource.get did not return within 3 s", () -> get("cluster/plugins"));

        assertThat(result(api.call("DELETE", "cluster/plugins/com.example.faulty", "")
                        .body()))
                .contains("\"exitstatus\":\"OK\"");
        Await.until(
                "the route is gone",
                () -> api.call("GET", "cluster/faulty/record", "").statusCode() == 404);
    }

    @Test
    void noRouteIsServedWithoutAuthenticationWhileABundleIsStopped() throws Exception {
        var jar = home().resolve("deploy/open.jar");
        TestPlugin.of("com.example.open", "1.0.0", FaultyResource.class).write(jar);
        try (var anonymous = new ApiClient(
                "127.0.0.1:" + shell("rest:port").output().strip(),
                shell("tree:cat pve-root-ca.pem").output())) {
            awaitRefusal(anonymous, "no ticket");
            for (var bundle : List.of("org.quorate.access", "org.quorate.rest")) {
                shell("bundle:stop " + bundle);
                try {
                    if (bundle.equals("org.quorate.rest")) {
                        assertThatThrownBy(() -> anonymous.call("GET", "cluster/faulty/null", ""))
                                .isInstanceOf(ConnectException.class);
                    } else {
                        awaitRefusal(anonymous, "requests cannot be authenticated");
                    }
                } finally {
                    shell("bundle:start " + bundle);
                }
                awaitRefusal(anonymous, "no ticket");
            }
        } finally {
            Files.delete(jar);
        }
        Await.until(
                "the route is gone",
                () -> api.call("GET", "cluster/faulty/null", "").statusCode() == 404);
        Await.match("repoid", () -> get("version"));
    }

    @Test
    void noRouteIsServedWithoutAuthenticationWhileTheFileSystemRestarts() throws Exception {
        var statuses = new HashSet<Integer>();
        try (var anonymous = new ApiClient(
                "127.0.0.1:" + shell("rest:port").output().strip(),
                shell("tree:cat pve-root-ca.pem").output())) {
            var restarts = new FutureTask<>(() -> {
                for (int i = 0; i < (Boolean.getBoolean("quorate.long") ? 4 : 1); i++) {
                    shell("bundle:stop org.quorate.clusterfs; bundle:stop org.quorate.status");
                    shell("bundle:start org.quorate.status; bundle:start org.quorate.clusterfs");
                    Await.match("repoid", () -> get("version"));
                }
                return true;
            });
            Thread.startVirtualThread(restarts);
            while (!restarts.isDone()) {
                statuses.add(anonymous.call("GET", "cluster/status", "").statusCode());
            }
            restarts.get();
        }
        assertThat(statuses).containsExactlyInAnyOrder(401, 503);
    }

    private static void awaitRefusal(ApiClient anonymous, String message) {
        Await.match(message, () -> {
            assertThat(anonymous.call("GET", "version", "").statusCode()).isGreaterThan(400);
            var reply = anonymous.call("GET", "cluster/faulty/null", "");
            assertThat(reply.statusCode()).isGreaterThan(400);
            return reply.body();
        });
    }

    @Test
    void aBuiltInRouteCannotBeReplaced() throws Exception {
        var jar = TestPlugin.of("com.example.version", "1.0.0", FakeVersion.class)
                .write(directory.resolve("fake version.jar"));
        var install = PROGRAM.run("plugin", "install", "--home", home().toString(), jar.toString());
        assertThat(install.exitCode()).as(install.toString()).isNotZero();
        assertThat(install.toString()).contains("would replace the built-in route /version");
        Await.match("\"repoid\":\"quorate\"", () -> get("version"));
    }

    @Test
    void badUploadsAreRefused() throws Exception {
        assertThat(api.upload("cluster/plugins", new byte[0]).statusCode()).isEqualTo(400);
        assertThat(api.call("POST", "cluster/plugins", "a=b").statusCode()).isEqualTo(415);
        assertThat(result(api.upload("cluster/plugins", new byte[2 << 20]).body()))
                .contains("JAR")
                .doesNotContain("\"OK\"");
        var jar = TestPlugin.of("com.example.empty", "1.0.0").write(directory.resolve("empty.jar"));
        assertThat(result(api.upload("cluster/plugins?sha256=" + "0".repeat(64), Files.readAllBytes(jar))
                        .body()))
                .contains("0".repeat(64));
        try (var anonymous = new ApiClient(
                "127.0.0.1:" + shell("rest:port").output().strip(),
                shell("tree:cat pve-root-ca.pem").output())) {
            assertThat(anonymous
                            .upload("cluster/plugins", Files.readAllBytes(jar))
                            .statusCode())
                    .isEqualTo(401);
        }
    }

    /** Other nodes and pvesh connect by address, which a custom certificate rarely lists. */
    @Test
    void theServerAnswersForAnAddressThatItsCertificateDoesNotList() throws Exception {
        assertThat(api.statusLine("access/ticket", "127.0.0.99")).isEqualTo("HTTP/1.1 200 OK");
    }

    /** Waits for the task that a reply names, and returns its status. */
    private static String result(String reply) throws Exception {
        assertThat(reply).contains("UPID:n1:");
        var status = "nodes/n1/tasks/" + reply.replaceFirst(".*(UPID:[^\"]+).*", "$1") + "/status";
        var last = new String[1];
        Await.match("exitstatus", () -> last[0] = get(status));
        return last[0];
    }

    private static String get(String path) throws Exception {
        return api.call("GET", path, "").body();
    }

    private static String log() throws Exception {
        return Files.readString(home().resolve("log/quorate.log"));
    }

    private static Program.Result shell(String command) throws Exception {
        return ShellCalls.run(home(), command);
    }

    private static Path home() {
        return directory.resolve("home");
    }
}

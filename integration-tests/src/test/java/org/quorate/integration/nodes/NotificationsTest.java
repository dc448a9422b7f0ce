package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/** The shipped product on three nodes, with aiosmtpd and a webhook server. The tests continue one story. */
@Tag("system")
@TestMethodOrder(OrderAnnotation.class)
class NotificationsTest {
    private static final String SETTINGS = "plugin settings set quorate.notifications ";
    private static final String INCIDENT = "; n3 was fenced";
    private static final List<String> CALLS = new CopyOnWriteArrayList<>();
    private static final List<AutoCloseable> STARTED = new ArrayList<>();

    @TempDir
    static Path directory;

    private static TestCluster cluster;
    private static int webhookPort;

    @BeforeAll
    static void start() throws Exception {
        Requires.programs("aiosmtpd", "/usr/bin/openssl", "/usr/sbin/fence_dummy");
        startServers();
        var services = new FileServices(directory);
        for (int node = 1; node <= 3; node++) {
            services.install(node, directory.resolve("cluster/n" + node), "\"fence.delay.seconds\": 0");
        }
        cluster = TestCluster.startWithRest(directory.resolve("cluster"));
        STARTED.add(cluster);
        // Keeps the built-in target away from this machine's sendmail.
        write("notifications.cfg", "sendmail: mail-to-root\n\tmailto-user root@pam\n\tdisable true\n");
        write(
                "ha/fence.cfg",
                "device pdu fence_dummy\nconnect pdu node=n3 status_file="
                        + Files.writeString(directory.resolve("power"), "on") + "\n");
        write("ha/resources.cfg", "ocf: a\n\tagent test:File\n");
        ok(1, "plugin install notifications");
        ok(1, SETTINGS + "settle.seconds=7 finding.seconds=3600");
    }

    private static void startServers() throws Exception {
        var request =
                "req -x509 -newkey rsa:2048 -nodes -subj /CN=mail -addext subjectAltName=IP:127.0.0.1 -keyout %1$s/key.pem -out %1$s/cert.pem";
        assertThat(new Program(Path.of("/usr/bin/openssl"))
                        .run(request.formatted(directory).split(" "))
                        .exitCode())
                .isZero();
        var smtp = new Program(Path.of("/usr/bin/python3"))
                .start(directory.resolve("smtp.log"), "src/test/clients/mail-server.py", directory.toString());
        STARTED.add(() -> smtp.destroyForcibly().waitFor());
        Await.until("the mail server listens", () -> !port("insecure").isEmpty());
        var webhook = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        webhook.createContext("/s3cret", exchange -> {
            CALLS.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            exchange.sendResponseHeaders(204, -1);
            exchange.close();
        });
        webhook.start();
        webhookPort = webhook.getAddress().getPort();
        STARTED.add(() -> webhook.stop(0));
    }

    @AfterAll
    static void stop() throws Exception {
        for (var started : STARTED) {
            started.close();
        }
    }

    private static void write(String path, String text) throws IOException {
        Files.createDirectories(cluster.file(1, path).getParent());
        Files.writeString(cluster.file(1, path), text);
    }

    private static String port(String mode) throws IOException {
        return Files.readString(directory.resolve(mode + ".port"));
    }

    private static String inbox() throws IOException {
        return Files.readString(directory.resolve("inbox"));
    }

    private static Program.Result run(int node, String input, String command) throws Exception {
        var file = Files.writeString(directory.resolve("input"), input + "\n").toFile();
        return Program.ofDistribution().run(file, (command + " --home " + cluster.home(node)).split(" "));
    }

    private static String ok(int node, String input, String command) throws Exception {
        var result = run(node, input, command);
        assertThat(result.exitCode()).as("%s: %s", command, result).isZero();
        return result.output();
    }

    private static String ok(int node, String command) throws Exception {
        return ok(node, "", command);
    }

    /** Changes the SMTP target, and returns the exit code and the output of a test. */
    private static String testWith(String options) throws Exception {
        ok(1, "open sesame", "notification smtp set mail " + options);
        var result = run(1, "", "notification test mail");
        return result.exitCode() + " " + result.output();
    }

    @Test
    @Order(1)
    void mailNeedsATrustedCertificateForTheRightHostAndALogin() throws Exception {
        ok(
                1,
                "wrong",
                "notification smtp add mail --server 127.0.0.1 --from-address q@example.com --mailto ops@example.com --username quorate --password");
        assertThat(testWith("--port " + port("tls")))
                .startsWith("1")
                .contains("add its CA to priv/notifications-ca.pem");
        write("priv/notifications-ca.pem", Files.readString(directory.resolve("cert.pem")));
        assertThat(testWith("--author Ops,<x>")).contains("535");
        assertThat(testWith("--password")).isEqualTo("0 ");
        assertThat(testWith("--mode starttls --port " + port("insecure"))).contains("does not support STARTTLS");
        assertThat(testWith("--server localhost --port " + port("starttls"))).contains("matching localhost");
        assertThat(inbox())
                .containsOnlyOnce("[demo] test of the target mail")
                .contains("From: \"Ops,<x>\" <q@example.com>");
        assertThat(testWith("--server 127.0.0.1 --mailto ops@example.com --mailto unknown@example.com"))
                .contains("refused the recipients unknown@example.com");
        assertThat(testWith("--mailto ops@example.com")).isEqualTo("0 ");
    }

    @Test
    @Order(2)
    void theRoutesTakeJsonArraysAndShowNoSecret() throws Exception {
        ok(
                1,
                "token=s3cret",
                "notification webhook add chat --method post --body {{title}} --secret --url http://127.0.0.1:"
                        + webhookPort + "/{{secrets.token}}");
        var server = "127.0.0.1:" + cluster.shell(1, "rest:port").output().strip();
        try (var api = new ApiClient(server, Files.readString(cluster.file(1, "pve-root-ca.pem")))) {
            api.login(
                    "root@pam",
                    Files.readString(cluster.home(1).resolve("etc/demo-password"))
                            .strip());
            var base = "cluster/notifications";
            assertThat(api.call("PUT", base + "/matchers/default-matcher", "{\"target\": [\"mail\", \"chat\"]}")
                            .body())
                    .isEqualTo("{\"data\":null}");
            assertThat(api.call("POST", base + "/targets/chat/test", "").statusCode())
                    .isEqualTo(200);
            assertThat(api.call("POST", base + "/targets/gone/test", "").statusCode())
                    .isEqualTo(404);
            assertThat(api.call("GET", base + "/endpoints/webhook/chat", "").body())
                    .contains("\"secret\":[\"name=token\"]");
            assertThat(api.call("GET", base, "").body()).contains("endpoints", "matchers", "targets");
            assertThat(api.call("GET", base + "/targets", "").body()).contains("modified-builtin", "smtp", "webhook");
            assertThat(api.call("GET", base + "/matcher-fields", "").body()).contains("job-id");
            assertThat(api.call("GET", base + "/matcher-field-values", "").body())
                    .contains("fencing", "n3");
        }
        assertThat(CALLS).singleElement().asString().endsWith("test of the target chat");
        assertThat(cluster.log(1) + Files.readString(cluster.file(1, ".clusterlog")))
                .doesNotContain("s3cret", "sesame");
    }

    @Test
    @Order(3)
    void aFailingTargetShowsInDoctorAndDelaysNoOther() throws Exception {
        Await.match("ocf:a +started ", () -> cluster.shell(1, "ha:status").output());
        cluster.shell(1, "ha:relocate ocf:a n3");
        Await.match("ocf:a +started +n3 ", () -> cluster.shell(1, "ha:status").output());
        Files.createFile(directory.resolve("busy"));
        cluster.kill(3);

        Await.match("ocf:a runs on n. again, after \\d+ s" + INCIDENT, CALLS::toString);
        assertThat(cluster.shell(1, "timeline --type fence").output())
                .contains("fence.confirmed")
                .doesNotContain("root@pam");
        assertThat(cluster.shell(1, "fence:history").output())
                .contains("automatic")
                .doesNotContain("root@pam");
        assertThat(Files.readAllLines(cluster.file(1, ".clusterlog")))
                .filteredOn(line -> line.contains("by pdu"))
                .singleElement()
                .asString()
                .contains("automatic");
        cluster.shell(1, "ha:remove ocf:a");
        cluster.restart(3); // without the REST API
        Await.match(
                "delivery to the target mail has failed.*451 try again later",
                () -> run(2, "", "doctor").output());
        Await.match(
                "mail +leader +\\S+ +1 ",
                () -> run(3, "", "notification status").output());
    }

    @Test
    @Order(4)
    void aMinorityReportsOnceAndTheRetrySurvivesAnUpgradeAndTheLeader() throws Exception {
        ok(1, "plugin install " + newerProduct());
        Await.until("a node is the leader", () -> leader() > 0);
        int leader = leader();
        int survivor = leader == 3 ? 1 : 3;
        ok(leader, "corosync-quorumtool -v 3 -n " + leader);
        cluster.awaitVotes(survivor, 5);
        cluster.kill(leader); // the successor must wait for the lease
        Files.delete(directory.resolve("busy"));

        Await.match(
                "] quorum lost on n., n.\n.*member.(lost|left) on n.: n" + leader + "[^\n]*\n[^\n]*-> quorum.lost",
                NotificationsTest::inbox);
        ok(survivor, "notification test mail");
        assertThat(inbox()).doesNotContain(INCIDENT);

        assertThat(cluster.pvecm(survivor, "expected", "2").exitCode()).isZero();
        Await.match(
                INCIDENT
                        + ".*\nocf:a runs on n. again, after \\d+ s.\nn3 was fenced automatically.*member.lost.*-> fence.started.*-> fence.confirmed.*-> ha.recovered.*-> service.started.*nodes on n3: the node is offline",
                NotificationsTest::inbox);

        Files.writeString(cluster.file(survivor, "notifications.cfg"), "\ngotify: phone\n", StandardOpenOption.APPEND);
        ok(survivor, SETTINGS + "finding.seconds=0");
        Await.match("gotify is not supported.*for all current findings", NotificationsTest::inbox);
        assertThat(List.of(inbox(), CALLS.toString()))
                .allSatisfy(all -> assertThat(all).containsOnlyOnce(INCIDENT).containsOnlyOnce("quorum lost on"));
    }

    /** Returns the node on which the singleton is active, or 0. */
    private static int leader() throws Exception {
        for (int node = 1; node <= 3; node++) {
            if (cluster.shell(node, "scr:info quorate.notifications.service.IncidentNotifier")
                    .output()
                    .contains("ACTIVE")) {
                return node;
            }
        }
        return 0;
    }

    private static Path newerProduct() throws IOException {
        var newer = directory.resolve("newer.zip");
        try (var shipped = Files.newDirectoryStream(
                        Program.ofDistribution().path().resolveSibling("../products"), "notifications-*.zip");
                var zip =
                        FileSystems.newFileSystem(Files.copy(shipped.iterator().next(), newer))) {
            var feature = zip.getPath("feature.json");
            Files.writeString(
                    feature,
                    Files.readString(feature)
                            .replaceFirst(":notifications:[^\"]+", ":notifications:" + NewerBundle.VERSION));
        }
        return newer;
    }
}

package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;

/** The REST API of a demo, found by what the demo says. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("system")
class DemoApiTest {
    private static final Pattern SERVER = Pattern.compile("https://(127\\.0\\.0\\.1):([0-9]+)/api2/json");
    private static final int REQUESTS = Boolean.getBoolean("quorate.long") ? 100_000 : 2000;

    private static final Path CLIENTS = Path.of("src/test/clients");

    /** The jars of PVE4J and gson. Maven Central has not had PVE4J whenever it was asked, so nobody else can run this unless he has them. */
    private static final String PVE4J = System.getProperty("quorate.pve4j", "");

    private static final int BAD = 400;
    private static final int FAILED = 500;

    private static final Program PROGRAM = Program.ofDistribution();

    @TempDir
    static Path folder;

    private static String host = "";
    private static String port = "";
    private static String password = "";
    private static Path authority = Path.of("");

    @BeforeAll
    static void start() throws Exception {
        var started = PROGRAM.run("demo", "--dir", folder.toString(), "--nodes", "1", "--no-mount", "--detach");
        assertThat(started.exitCode()).as(started.toString()).isZero();
        var server = SERVER.matcher(started.output());
        assertThat(server.find()).as(started.output()).isTrue();
        host = server.group(1);
        port = server.group(2);
        password = Files.readString(folder.resolve("n1/etc/demo-password")).strip();
        assertThat(started.output()).contains(password);
        var file = PROGRAM.run("shell", "--home", folder.resolve("n1").toString(), "-c", "tree:cat pve-root-ca.pem");
        authority = Files.writeString(folder.resolve("authority.pem"), file.output());
    }

    @AfterAll
    static void stop() throws Exception {
        assertThat(PROGRAM.run("demo", "--stop", "--dir", folder.toString()).exitCode())
                .isZero();
    }

    /** Proxmox VE's documentation has it so. */
    @Test
    void curlWorksWithIt() {
        Requires.programs("curl");
        var answer = Command.of(
                        "curl",
                        "--silent",
                        "--cacert",
                        authority.toString(),
                        "--data",
                        "username=root@pam",
                        "--data-urlencode",
                        "password=" + password,
                        "https://" + host + ":" + port + "/api2/json/access/ticket")
                .output();
        assertThat(answer).contains("\"username\":\"root@pam\"", "\"ticket\":\"PVE:root@pam:");
    }

    /** Packages from npm, as they are. */
    @Test
    void clientsThatNobodyHereWroteWorkWithIt() throws Exception {
        Requires.programs("node", "npm");
        for (var name : new String[] {"package.json", "package-lock.json", "clients.js"}) {
            Files.copy(CLIENTS.resolve(name), folder.resolve(name));
        }
        Command.of("npm", "ci", "--silent", "--no-audit", "--no-fund", "--prefix", folder.toString())
                .output();
        var said = Command.of(
                        "env",
                        "NODE_EXTRA_CA_CERTS=" + authority,
                        "node",
                        folder.resolve("clients.js").toString(),
                        host,
                        port,
                        password)
                .output();
        assertThat(said.lines())
                .hasSize(4)
                .contains("proxmox-api: demo online true", "cv4pve: false")
                .anyMatch(line -> line.contains("Error 400") && line.contains("\"vmid\""))
                .anyMatch(line -> line.startsWith("cv4pve: true demo 400 ") && line.contains("n9"));
        if (!PVE4J.isEmpty()) {
            askWithPve4j();
        }
    }

    private static void askWithPve4j() {
        var said = Command.of(
                        ProcessHandle.current().info().command().orElseThrow(),
                        "-cp",
                        PVE4J,
                        CLIENTS.resolve("Pve4jClient.java").toString(),
                        host,
                        port,
                        password)
                .output();
        assertThat(said.lines())
                .hasSize(3)
                .contains("PVE4J: demo online true", "PVE4J: größer quorate")
                .anyMatch(line -> line.contains("there is no user ann@pve"));
    }

    /**
     * Also the wrong things that its own document does not allow; what is refused names the parameter. The last one: it guesses
     * passwords, too, and then nobody can log in for a minute.
     */
    @Test
    @Order(Order.DEFAULT + 1)
    void whateverItIsAskedItDoesNotFail() throws Exception {
        try (var api = new ApiClient(host + ":" + port, Files.readString(authority, UTF_8))) {
            api.login("root@pam", password);
            var questions = new ApiQuestions(api.call("GET", "openapi", "").body(), 1);
            for (int i = 0; i < REQUESTS; i++) {
                var question = questions.next();
                var answer = assertDoesNotThrow(
                        () -> api.call(question.method(), question.path(), question.body()), question::toString);
                assertThat(answer.statusCode())
                        .as("%s, request %d: %s", question, i, answer.body())
                        .isNotEqualTo(FAILED);
                assertThat(answer.statusCode() != BAD || answer.body().contains("\"errors\":{\""))
                        .as("%s, request %d, names what is wrong: %s", question, i, answer.body())
                        .isTrue();
            }
            assertThat(api.call("GET", "cluster/status", "").statusCode()).isEqualTo(200);
        }
    }
}

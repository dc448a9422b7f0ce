package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;

import java.nio.file.Files;
import java.nio.file.Path;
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
    private static final int REQUESTS = Boolean.getBoolean("quorate.long") ? 100_000 : 600;

    private static final Path CLIENTS = Path.of("src/test/clients");

    private static final int BAD = 400;
    private static final int FAILED = 500;

    @TempDir
    static Path folder;

    private static DemoServer demo;

    @BeforeAll
    static void start() throws Exception {
        demo = DemoServer.start(folder, "--no-mount");
    }

    @AfterAll
    static void stop() throws Exception {
        DemoServer.stop(folder);
    }

    /** Proxmox VE's documentation has it so. */
    @Test
    void curlWorksWithIt() {
        Requires.programs("curl");
        var answer = Command.of(
                        "curl",
                        "--silent",
                        "--cacert",
                        demo.authority().toString(),
                        "--data",
                        "username=root@pam",
                        "--data-urlencode",
                        "password=" + demo.password(),
                        "https://" + demo.address() + "/api2/json/access/ticket")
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
                        "NODE_EXTRA_CA_CERTS=" + demo.authority(),
                        "node",
                        folder.resolve("clients.js").toString(),
                        demo.host(),
                        demo.port(),
                        demo.password())
                .output();
        assertThat(said.lines())
                .hasSize(4)
                .contains("proxmox-api: demo online true", "cv4pve: false")
                .anyMatch(line -> line.contains("Error 400") && line.contains("\"vmid\""))
                .anyMatch(line -> line.startsWith("cv4pve: true demo 404 ") && line.contains("n9"));
    }

    /**
     * Also the wrong things that its own document does not allow; what is refused names the parameter. The last one: it guesses
     * passwords, too, and then nobody can log in for a minute.
     */
    @Test
    @Order(Order.DEFAULT + 1)
    void whateverItIsAskedItDoesNotFail() throws Exception {
        try (var api = demo.login()) {
            var questions = new ApiQuestions(api.call("GET", "openapi", "").body(), 1);
            for (int i = 0; i < REQUESTS; i++) {
                var question = questions.next();
                if (question.path().startsWith("cluster/config/leave")) {
                    continue; // the node would leave, and stop answering
                }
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

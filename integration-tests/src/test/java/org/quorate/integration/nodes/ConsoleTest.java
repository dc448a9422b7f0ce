package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Path;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The page of a node that is in no cluster yet, beside its REST API. */
@Tag("system")
class ConsoleTest {
    private static final Pattern LINK = Pattern.compile("(?:src|href)=\"([^\"#]+)\"");

    private final Program program = Program.ofDistribution();

    @TempDir
    Path folder;

    private @Nullable Process node;

    @AfterEach
    void stop() {
        if (node != null) {
            node.destroy();
            node.onExit().join();
        }
    }

    private Program.Result ask(String command) throws IOException, InterruptedException {
        return ShellCalls.run(folder.resolve("n1"), command);
    }

    @Test
    @Timeout(120)
    void thePageAndItsFilesComeFromTheServerOfTheApi() throws Exception {
        Requires.programs("npm");
        var address = "127.93." + ProcessHandle.current().pid() % 250 + ".9";
        var home = folder.resolve("n1").toString();
        node = program.start(
                folder.resolve("output"), "node", "--home", home, "--name", "n1", "--rest", address + ":0");
        Await.until("it listens", () -> ask("rest:port").exitCode() == 0);
        var server = address + ":" + ask("rest:port").output().strip();
        try (var api = new ApiClient(server, ask("tree:cat pve-root-ca.pem").output())) {
            Await.until("the page is there", () -> api.file("GET", "/").statusCode() == 200);
            var page = api.file("GET", "/");
            assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                    .startsWith("default-src 'none'; script-src 'self'; style-src 'self' 'nonce-");
            assertThat(page.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");
            assertThat(LINK.matcher(page.body()).results().map(link -> link.group(1)))
                    .anyMatch(path -> path.endsWith(".js"))
                    .anyMatch(path -> path.endsWith(".css"))
                    .allSatisfy(path ->
                            assertThat(api.file("GET", path).statusCode()).isEqualTo(200));
            assertThat(api.file("GET", "/licenses.txt").body()).contains("preact");
            refuseAllElse(api);

            Await.until(
                    "the API answers",
                    () -> api.call("GET", "access/ticket", "").statusCode() == 200);
            assertThat(api.call("GET", "version", "").body()).contains("no ticket");
            assertThat(api.call("GET", "nothing", "").body()).contains("\"message\"");
        }
    }

    private static void refuseAllElse(ApiClient api) throws IOException, InterruptedException {
        for (var path :
                new String[] {"/../pom.xml", "/%2e%2e/bnd.bnd", "/..%2fMETA-INF/MANIFEST.MF", "/assets/", "/page/"}) {
            assertThat(api.file("GET", path).statusCode()).as(path).isBetween(400, 404);
        }
        assertThat(api.file("HEAD", "/").body()).isEmpty();
        assertThat(api.file("POST", "/").statusCode()).isEqualTo(405);
    }
}

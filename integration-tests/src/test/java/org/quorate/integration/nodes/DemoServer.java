package org.quorate.integration.nodes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** The REST API of a demo's node {@code n1}, found from the demo's output. */
record DemoServer(Path folder, String host, String port, String password, Path authority) {
    private static final Pattern SERVER = Pattern.compile("https://(127\\.0\\.0\\.1):([0-9]+)/api2/json");
    private static final Program PROGRAM = Program.ofDistribution();

    static DemoServer start(Path folder, String... options) throws IOException, InterruptedException {
        return start(folder, 1, options);
    }

    static DemoServer start(Path folder, int nodes, String... options) throws IOException, InterruptedException {
        var words = new ArrayList<>(
                List.of("demo", "--dir", folder.toString(), "--nodes", Integer.toString(nodes), "--detach"));
        words.addAll(List.of(options));
        TestCluster.prepareDemo(folder, nodes);
        var started = PROGRAM.run(words.toArray(String[]::new));
        assertThat(started.exitCode()).as(started.toString()).isZero();
        var server = SERVER.matcher(started.output());
        assertThat(server.find()).as(started.output()).isTrue();
        var password = Files.readString(folder.resolve("n1/etc/demo-password")).strip();
        assertThat(started.output()).contains(password);
        var file = PROGRAM.run("shell", "--home", folder.resolve("n1").toString(), "-c", "tree:cat pve-root-ca.pem");
        var authority = Files.writeString(folder.resolve("authority.pem"), file.output());
        return new DemoServer(folder, server.group(1), server.group(2), password, authority);
    }

    /** Stops the demo in a folder, also if its start failed halfway. */
    static void stop(Path folder) throws IOException, InterruptedException {
        assertThat(PROGRAM.run("demo", "--stop", "--dir", folder.toString()).exitCode())
                .isZero();
    }

    String address() {
        return host + ":" + port;
    }

    /** Returns a client that is logged in as root. */
    ApiClient login() throws IOException, InterruptedException, GeneralSecurityException {
        var api = new ApiClient(address(), Files.readString(authority, UTF_8));
        api.login("root@pam", password);
        return api;
    }
}

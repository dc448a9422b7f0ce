package org.quorate.tools.demo;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.quorate.cli.client.CommandClient;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/** Sets the password of {@code root@pam} and reports the REST addresses of the nodes. */
final class DemoApi {
    private static final String FILE = "etc/demo-password";
    private static final int SECRET_BYTES = 12;
    private static final Duration TIMEOUT = Duration.ofSeconds(90);
    private static final long POLL_MILLIS = 200;

    private DemoApi() {}

    /** Returns the lines to print. Failures are reported in them and do not stop the demo. */
    static List<String> open(DemoCluster cluster) throws StartException, InterruptedException {
        var lines = new ArrayList<String>();
        var first = cluster.nodes().getFirst().home();
        try {
            var password = password(cluster);
            var errors = new ByteArrayOutputStream();
            var input = new ByteArrayInputStream((password + "\n").getBytes(StandardCharsets.UTF_8));
            if (CommandClient.run(first, "pveum:passwd root@pam", input, errors, errors) != 0) {
                return List.of("Cannot set the password for the REST API: " + errors.toString(StandardCharsets.UTF_8));
            }
            lines.add("REST API: user root@pam, password " + password + " (" + first.resolve(FILE)
                    + "). For the web console, omit /api2/json:");
        } catch (IOException e) {
            return List.of("Cannot set the password for the REST API: " + IoErrors.describe(e));
        }
        long end = System.nanoTime() + TIMEOUT.toNanos();
        for (var node : cluster.nodes()) {
            var port = CommandClient.ask(node.home(), "rest:port");
            while (port.exitCode() != 0 && System.nanoTime() < end) {
                Thread.sleep(POLL_MILLIS);
                port = CommandClient.ask(node.home(), "rest:port");
            }
            lines.add("  "
                    + (port.exitCode() == 0
                            ? "https://127.0.0.1:" + port.output().strip() + "/api2/json"
                            : node.name() + " is not listening yet; see " + node.home() + "/log/quorate.log"));
        }
        return lines;
    }

    /** Reuses the password of an earlier start, or generates one. */
    private static String password(DemoCluster cluster) throws IOException {
        var first = cluster.nodes().getFirst().home().resolve(FILE);
        byte[] random = new byte[SECRET_BYTES];
        new SecureRandom().nextBytes(random);
        var password = Files.exists(first)
                ? Files.readString(first).strip()
                : HexFormat.of().formatHex(random);
        for (var node : cluster.nodes()) {
            write(node.home().resolve(FILE), password);
        }
        return password;
    }

    private static void write(Path file, String password) throws IOException {
        Files.deleteIfExists(file);
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, password + "\n");
    }
}

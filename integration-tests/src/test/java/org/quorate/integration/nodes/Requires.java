package org.quorate.integration.nodes;

import static org.junit.jupiter.api.Assumptions.abort;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/**
 * Skips a test, with the reason, on a machine that lacks something optional. {@code .ci/install} must install every program
 * that is named here, because CI fails if a test is skipped.
 */
public final class Requires {
    private Requires() {}

    /** Requires programs, each by its name on the {@code PATH} or by an absolute path. */
    public static void programs(String... names) {
        var missing = Stream.of(names).filter(name -> !isInstalled(name)).toList();
        if (!missing.isEmpty()) {
            skip("not installed: " + String.join(", ", missing));
        }
    }

    private static boolean isInstalled(String name) {
        return Stream.of(System.getenv("PATH").split(":"))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory).resolve(name)));
    }

    /** Requires what a node needs to mount the cluster file system. */
    public static void mount() throws IOException {
        if (!Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)
                || !Files.isWritable(Path.of("/dev/fuse"))) {
            skip("mounting needs root and /dev/fuse");
        }
    }

    /** Requires a TCP port that the test cannot choose. */
    public static void freePort(String address, int port) {
        try {
            new ServerSocket(port, 1, InetAddress.getByName(address)).close();
        } catch (IOException e) {
            skip("another program listens on TCP port " + port + " (" + e.getMessage() + ")");
        }
    }

    static void skip(String reason) {
        System.err.println("SKIPPED: " + reason + "; see docs/contributing.md");
        abort(reason);
    }
}

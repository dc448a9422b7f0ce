package org.quorate.integration.corosync;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** What the machine must have, so that real corosync nodes can run beside ours. */
public final class Peers {
    private Peers() {}

    /** Skips the tests, and says why, where something is missing. */
    public static void assume() throws IOException {
        var missing = new ArrayList<String>();
        if (!Files.getAttribute(Path.of("/proc/self"), "unix:uid").equals(0)) {
            missing.add("root");
        }
        for (var program : List.of("corosync", "corosync-quorumtool", "gcc", "ip", "nft", "nsenter", "tc", "unshare")) {
            if (Command.of("sh", "-c", "command -v " + program).run().exitCode() != 0) {
                missing.add("the program " + program);
            }
        }
        for (var header : List.of("corosync/cpg.h", "stdio.h")) {
            if (!Files.exists(Path.of("/usr/include", header))) {
                missing.add("the header " + header);
            }
        }
        if (!missing.isEmpty()) {
            System.err.println(
                    "SKIPPED: tests with real corosync nodes need " + missing + "; see docs/contributing.md");
        }
        assumeTrue(missing.isEmpty(), () -> "needs " + missing);
    }

    /** Compiles the client of corosync's process groups. */
    static Path client(Path folder) {
        var program = folder.resolve("group_client");
        Command.of("gcc", "-O2", "-Wall", "-Werror", "-o", program.toString(), "src/test/c/group_client.c", "-lcpg")
                .output();
        return program;
    }
}

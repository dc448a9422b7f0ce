package org.quorate.tools.bench;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/** Measures the socket {@code pve2} with a client of libqb. Its name is fixed, so the node runs alone in namespaces, apart from any pmxcfs. */
record Pve2Load(Path scripts, ChildProcesses children) {
    private static final List<String> ISOLATED = List.of(
            "unshare",
            "--net",
            "--mount",
            "sh",
            "-c",
            "ip link set lo up && mount -t tmpfs tmpfs /run && exec \"$@\"",
            "sh");

    /** Returns what this machine lacks for the measurement; empty if nothing. */
    Optional<String> obstacle() {
        var probe = new ArrayList<>(ISOLATED);
        probe.addAll(List.of("python3", "-c", "import ctypes; ctypes.CDLL('libqb.so.100')"));
        return Optional.of("needs namespaces, iproute2, python3 and libqb100")
                .filter(_ -> !Files.exists(script()) || !succeeds(probe));
    }

    private boolean succeeds(List<String> command) {
        try {
            return children.run(command, 30).exitCode() == 0;
        } catch (StartException _) {
            return false; // the program is not installed
        }
    }

    private Path script() {
        return scripts.resolve("pve2_bench.py");
    }

    /** Stops the cluster, starts node 1 alone, and returns the results of {@code pve2_bench.py}. */
    KeyValues run(QuorateNodes cluster, int seconds) throws StartException, InterruptedException {
        cluster.stop();
        var pid = Long.toString(cluster.launch(1, ISOLATED, List.of("--ipc")).pid());

        Poll.until("n1 serves pve2", () -> {
            cluster.checkAlive();
            return listens(pid);
        });
        cluster.awaitQuiet();
        var output = children.run(
                List.of(
                        "nsenter",
                        "--target",
                        pid,
                        "--net",
                        "python3",
                        script().toString(),
                        pid,
                        Integer.toString(GuestSite.FIRST_ID),
                        Integer.toString(seconds)),
                60 + 6 * seconds);
        if (output.exitCode() != 0) {
            throw StartException.environment(script() + ": " + output.text().strip());
        }
        return KeyValues.parse(output.text());
    }

    private static boolean listens(String pid) throws StartException {
        var sockets = Path.of("/proc", pid, "net/unix");
        try {
            // Until the process has entered its namespace, it sees the sockets of this machine.
            return !Files.isSameFile(Path.of("/proc", pid, "ns/net"), Path.of("/proc/self/ns/net"))
                    && Files.readString(sockets, ISO_8859_1).contains("@pve2");
        } catch (IOException e) {
            throw StartException.environment(sockets + ": " + IoErrors.describe(e));
        }
    }
}

package org.quorate.tools.bench;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import org.quorate.input.IoErrors;
import org.quorate.launcher.StartException;

/**
 * Measures the time from the failure of the last machine until its HA service runs on another node.
 *
 * @param directory the directory for the fence device's status file
 */
record HaPart(
        BenchOptions options, Namespaces namespaces, Path directory, Measurements measurements, PrintStream progress) {
    private static final String SERVICE = "ocf:bench";

    /** Exists while the service runs. Each node has its own {@code /run}. */
    private static final String STATE_FILE = "run/bench-service.state";

    /** Both failures look the same on the network. Only the fence device can distinguish them. */
    enum Failure {
        POWER_LOSS("off", "power loss, the device reports off"),
        HANG("on", "hang, the device reports on");

        private final String power;
        private final String text;

        Failure(String power, String text) {
            this.power = power;
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    /** Checks that the agents are installed. */
    static void check() throws StartException {
        for (String agent : List.of("/usr/sbin/fence_dummy", "/usr/lib/ocf/resource.d/heartbeat/Dummy")) {
            if (!Files.isExecutable(Path.of(agent))) {
                throw StartException.environment(
                        "--only ha requires " + agent + "; install the packages fence-agents and resource-agents");
            }
        }
    }

    /** Leaves the last node stopped. */
    void run(QuorateNodes quorate) throws StartException, InterruptedException {
        try {
            Files.writeString(powerFile(), "on");
            for (int node : options.numbers()) {
                Files.deleteIfExists(stateFile(node)); // The namespaces outlive a cluster on which this part failed.
            }
            quorate.awaitSynchronized();
            List<Path> trees = quorate.trees();
            if (trees.isEmpty()) {
                measurements.note(MetricIds.HA, FilesPart.NOT_MOUNTED);
                return;
            }
            Files.writeString(
                    Files.createDirectories(trees.getFirst().resolve("ha")).resolve("fence.cfg"),
                    "device bmc fence_dummy\nconnect bmc node=n%d status_file=\"%s\"\n"
                            .formatted(victim(), powerFile()));
            quorate.ask(1, "ha:add " + SERVICE + " agent=heartbeat:Dummy OCF_RESKEY_state=/" + STATE_FILE);
            for (Failure failure : Failure.values()) {
                place(quorate);
                fail(quorate, failure);
            }
            quorate.ask(1, "ha:remove " + SERVICE);
            Poll.until(SERVICE + " has stopped", () -> !runsOnSurvivor());
        } catch (IOException e) {
            throw StartException.environment("ha: " + IoErrors.describe(e));
        }
    }

    /** Starts the last node if necessary, and moves the service there. */
    private void place(QuorateNodes quorate) throws StartException, InterruptedException, IOException {
        Files.writeString(powerFile(), "on");
        if (!quorate.isRunning(victim())) {
            quorate.start(victim());
            quorate.awaitSynchronized();
        }
        Poll.until(SERVICE + " has started", () -> isStarted(quorate.shell(1, "ha:status"), "n\\d+"));
        if (runsOnSurvivor()) {
            // HA refuses the node until it has announced itself.
            Poll.until(
                    "HA accepts n" + victim() + " as a target",
                    () -> quorate.succeeds(1, "ha:relocate " + SERVICE + " n" + victim()));
        }
        Poll.until(
                SERVICE + " runs on n" + victim(),
                () -> Files.exists(stateFile(victim()))
                        && !runsOnSurvivor()
                        && isStarted(quorate.shell(1, "ha:status"), "n" + victim()));
        Thread.sleep(OutagePart.STABLE);
    }

    /** Parses the output of {@code ha:status}. The node is a regular expression. */
    static boolean isStarted(String status, String node) {
        return Pattern.compile("(?m)^\\s*" + SERVICE + " +started +" + node + "\\b")
                .matcher(status)
                .find();
    }

    private void fail(QuorateNodes quorate, Failure failure) throws StartException, InterruptedException, IOException {
        long beganNanos = System.nanoTime();
        try {
            namespaces.disconnect(victim());
            Files.writeString(powerFile(), failure.power);
            quorate.destroy(victim());
            Poll.until(SERVICE + " runs on another node", this::runsOnSurvivor);
            double seconds = (System.nanoTime() - beganNanos) / 1e9;
            measurements.add(Series.QUORATE, MetricIds.ha(failure), seconds);
            progress.printf("ha: %s: %.2f s%n", failure.text, seconds);
            Files.delete(stateFile(victim()));
        } finally {
            namespaces.reconnect(victim());
        }
    }

    private boolean runsOnSurvivor() throws StartException {
        for (int node = 1; node < victim(); node++) {
            if (Files.exists(stateFile(node))) {
                return true;
            }
        }
        return false;
    }

    private Path stateFile(int node) throws StartException {
        return namespaces.root(node).resolve(STATE_FILE);
    }

    private Path powerFile() {
        return directory.resolve("power").toAbsolutePath();
    }

    private int victim() {
        return options.nodes();
    }
}

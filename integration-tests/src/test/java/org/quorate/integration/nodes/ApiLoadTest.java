package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.integration.corosync.Command;

/**
 * Many clients at once on one of three nodes, and many who guess passwords: each gets an answer, and the ring goes on. What it took is
 * printed; {@code -Dquorate.long=true} for 200 clients and 10,000 guesses.
 */
@Tag("system")
class ApiLoadTest {
    private static final boolean LONG = Boolean.getBoolean("quorate.long");
    private static final int CLIENTS = LONG ? 200 : 20;
    private static final int REQUESTS = LONG ? 40_000 : 200;

    /** More guesses lock the user out, and are refused without a look. */
    private static final int EACH = 4;

    private static final int GUESSES = LONG ? 10_000 : 200;

    /** Through the ring, beside the requests. */
    private static final int MESSAGES = LONG ? 2000 : 200;

    private static final Pattern SERVER = Pattern.compile("https://(127\\.0\\.0\\.1:[0-9]+)/api2/json");

    private static final List<String> ROTATIONS =
            List.of("token_rotations", "token_rotations_le_1ms", "token_rotations_le_5ms", "token_rotations_le_25ms");

    private final Program program = Program.ofDistribution();

    @TempDir
    Path folder;

    private String shell(int node, String command) throws IOException, InterruptedException {
        return ShellCalls.run(folder.resolve("n" + node), command).output();
    }

    /** From a node to itself through the ring, and how long the token took for its rotations meanwhile. */
    private String throughTheRing(String when) throws IOException, InterruptedException {
        var before = shell(3, "ring:status");
        var latency = shell(3, "bench:latency " + when + " 1 64 " + MESSAGES + " 1000")
                .strip();
        var after = shell(3, "ring:status");
        var rotations = ROTATIONS.stream()
                .map(key -> key + " " + (counter(after, key) - counter(before, key)))
                .collect(Collectors.joining(", "));
        return when + ": " + latency + "; " + rotations;
    }

    private static long counter(String status, String key) {
        return status.lines()
                .filter(line -> line.startsWith(key + ":"))
                .mapToLong(
                        line -> Long.parseLong(line.substring(key.length() + 1).strip()))
                .findFirst()
                .orElseThrow();
    }

    /**
     * So many clients at once, each on a connection of its own; curl, as a client in this process would need more of the machine than the node.
     *
     * @param questions with {@code [FROM-TO]} for one of each number
     */
    private String load(String what, int status, String... questions) {
        var words = new ArrayList<>(List.of(
                "curl",
                "--no-progress-meter",
                "--insecure",
                "--curves",
                "X25519:P-256", // as browsers; some systems prefer others, which cost more
                "--parallel",
                "--parallel-max",
                Integer.toString(CLIENTS),
                "--output",
                "/dev/null",
                "--write-out",
                "%{http_code} %{time_total}\\n"));
        words.addAll(List.of(questions));
        long begin = System.nanoTime();
        var answers = Command.of(words.toArray(String[]::new)).output().lines().toList();
        double seconds = (System.nanoTime() - begin) / 1e9;
        assertThat(answers).as(what).allMatch(answer -> answer.startsWith(status + " "));
        var times = answers.stream()
                .map(answer -> Double.parseDouble(answer.split(" ")[1]))
                .sorted()
                .toList();
        return "%s: %d answers, %.0f/s, p50 %.3f s, p99 %.3f s, last %.3f s"
                .formatted(
                        what,
                        times.size(),
                        times.size() / seconds,
                        times.get(times.size() / 2),
                        times.get(times.size() * 99 / 100),
                        times.getLast());
    }

    private void measure(String api, String cookie) throws Exception {
        try (var beside = Executors.newSingleThreadExecutor()) {
            var quiet = throughTheRing("quiet");
            load("first questions", 200, "--header", cookie, api + "cluster/status#[1-" + REQUESTS + "]");
            var during = beside.submit(() -> throughTheRing("questions"));
            var questions = load("questions", 200, "--header", cookie, api + "cluster/status#[1-" + REQUESTS + "]");
            var guessing = beside.submit(() -> throughTheRing("guesses"));
            var guesses = load(
                    "guesses",
                    401,
                    "--request",
                    "POST",
                    api + "access/ticket?username=u[1-" + GUESSES / EACH + "]@pve&password=guess#[1-" + EACH + "]");
            System.err.println(String.join(
                    "\n",
                    CLIENTS + " clients of the REST API of n1, and the ring as n3 sees it",
                    questions,
                    guesses,
                    quiet,
                    during.get(),
                    guessing.get()));
        }
    }

    @Test
    void eachGetsAnAnswerAndTheRingGoesOn() throws Exception {
        Requires.programs("curl");
        var words = new ArrayList<String>();
        if (LONG) {
            words.add("--unset=QUORATE_JAVA_OPTS"); // the second compiler doubles the speed, but only in a long run
        }
        words.addAll(List.of(
                program.path().toString(),
                "demo",
                "--dir",
                folder.toString(),
                "--nodes",
                "3",
                "--no-mount",
                "--detach"));
        var started = new Program(Path.of("/usr/bin/env")).run(words.toArray(String[]::new));
        assertThat(started.exitCode()).as(started.toString()).isZero();
        try {
            var server = SERVER.matcher(started.output());
            assertThat(server.find()).as(started.output()).isTrue();
            var password =
                    Files.readString(folder.resolve("n1/etc/demo-password")).strip();
            try (var api = new ApiClient(server.group(1), shell(1, "tree:cat pve-root-ca.pem"))) {
                api.login("root@pam", password);
                var ring = shell(1, "ring:status");
                measure(server.group() + "/", api.headers[0] + ": " + api.headers[1]);
                assertThat(ring(shell(1, "ring:status"))).as("nobody has left").isEqualTo(ring(ring));
            }
        } finally {
            program.run("demo", "--stop", "--dir", folder.toString());
        }
    }

    /** Its id, which changes with each change of the members. */
    private static String ring(String status) {
        return status.lines()
                .filter(line -> line.startsWith("Ring ID"))
                .findFirst()
                .orElse(status);
    }
}

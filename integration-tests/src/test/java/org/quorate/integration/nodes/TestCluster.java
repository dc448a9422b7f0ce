package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Node processes that {@code quorate demo} starts from a configuration of the test, and stops with it. There are three unless the test chooses
 * otherwise.
 */
final class TestCluster implements AutoCloseable {
    private static final int NODES = 3;

    /** Long enough that a busy machine does not break the ring. A killed process is still noticed at once, by its closed port. */
    private static final int TOKEN_MILLIS = 10_000;

    private final Program program = Program.ofDistribution();
    private final Path folder;
    private final List<Process> restarted = new ArrayList<>();
    private final Map<Integer, Process> lastRestart = new HashMap<>();
    private final Set<Integer> stoppedByTest = new HashSet<>();
    private final Map<Integer, Integer> skippedLog = new HashMap<>();

    private TestCluster(Path folder) {
        this.folder = folder;
    }

    /** Returns when all are joined and quorate. */
    static TestCluster start(Path folder) throws IOException, InterruptedException {
        return start(folder, TOKEN_MILLIS);
    }

    /** Starts three nodes with this value of {@code --features}. */
    static TestCluster startWithFeatures(Path folder, String features) throws IOException, InterruptedException {
        return launch(folder, configuration(NODES, "udpu", TOKEN_MILLIS), "--no-rest", "--features", features);
    }

    /** Starts two nodes without mounts. */
    static TestCluster startTwo(Path folder) throws IOException, InterruptedException {
        return launch(folder, configuration(2, "udpu", TOKEN_MILLIS), "--no-mount");
    }

    /** Starts two nodes with mounts and the REST API. */
    static TestCluster startTwoWithRest(Path folder, String transport) throws IOException, InterruptedException {
        return launch(folder, configuration(2, transport, TOKEN_MILLIS));
    }

    /** Starts three nodes that serve the REST API until they are restarted. */
    static TestCluster startWithRest(Path folder) throws IOException, InterruptedException {
        return launch(folder, configuration(NODES, "udpu", TOKEN_MILLIS));
    }

    /** With knet. Each node serves metrics on port 9664 of its address. */
    static TestCluster startWithMetrics(Path folder) throws IOException, InterruptedException {
        return launch(folder, configuration(NODES, "knet", TOKEN_MILLIS), "--no-rest", "--no-mount", "--metrics");
    }

    /** Starts three nodes without a {@code token} setting, so that they use heartbeats. */
    static TestCluster startWithDefaultTimers(Path folder) throws IOException, InterruptedException {
        return launch(folder, configuration(NODES, "udpu", 0).replace("    token: 0\n", ""), "--no-rest");
    }

    /** With another token timeout, for a test of timers. */
    static TestCluster start(Path folder, int tokenMillis) throws IOException, InterruptedException {
        return launch(folder, configuration(NODES, "udpu", tokenMillis), "--no-rest");
    }

    /**
     * With a configuration of its own.
     *
     * @param key of the cluster; empty if it needs none
     */
    static TestCluster start(Path folder, String configuration, byte[] key) throws IOException, InterruptedException {
        var cluster = new TestCluster(folder);
        for (var file : writeConfiguration(folder, configuration)) {
            Files.write(file.resolveSibling("authkey"), key);
        }
        cluster.startAll();
        return cluster;
    }

    private static TestCluster launch(Path folder, String configuration, String... options)
            throws IOException, InterruptedException {
        var cluster = new TestCluster(folder);
        writeConfiguration(folder, configuration);
        cluster.runDemo(options);
        return cluster;
    }

    /** Prepares the directory of a demo with this many nodes and a generous token timeout. */
    static void prepareDemo(Path folder, int nodes) throws IOException {
        writeConfiguration(folder, configuration(nodes, "udpu", TOKEN_MILLIS));
    }

    private static List<Path> writeConfiguration(Path folder, String configuration) throws IOException {
        var files = new ArrayList<Path>();
        long nodes =
                configuration.lines().filter(line -> line.contains("nodeid:")).count();
        for (int node = 1; node <= nodes; node++) {
            var etc = Files.createDirectories(folder.resolve("n" + node + "/etc"));
            files.add(Files.writeString(etc.resolve("corosync.conf"), configuration));
        }
        return files;
    }

    /** To each node, beside its configuration, as an administrator copies it. */
    void giveKey(byte[] key) throws IOException {
        for (int node = 1; node <= NODES; node++) {
            Files.write(configuration(node).resolveSibling("authkey"), key);
        }
    }

    Path configuration(int node) {
        return home(node).resolve("etc/corosync.conf");
    }

    /** Returns a node's log, from the last call of {@link #skipLogs}. */
    String log(int node) throws IOException {
        return Files.readString(home(node).resolve("log/quorate.log")).substring(skippedLog.getOrDefault(node, 0));
    }

    /** Hides what the nodes have logged so far, so that it cannot satisfy the next test. */
    void skipLogs() throws IOException {
        for (int node = 1; node <= NODES && Files.exists(home(node)); node++) {
            skippedLog.merge(node, log(node).length(), Integer::sum);
        }
    }

    /** Returns the configuration of a demo. Its network is random, because other clusters run at the same time. */
    private static String configuration(int nodes, String transport, int tokenMillis) {
        var random = RandomGenerator.getDefault();
        var network = "127." + random.nextInt(200, 250) + "." + random.nextInt(1, 255);
        var nodelist = IntStream.rangeClosed(1, nodes)
                .mapToObj(node -> """
                            node {
                                name: n%1$d
                                nodeid: %1$d
                                quorum_votes: 1
                                ring0_addr: %2$s.%1$d
                            }
                        """.formatted(node, network))
                .collect(Collectors.joining());
        return """
                totem {
                    version: 2
                    cluster_name: demo
                    config_version: 1
                    transport: %s
                    crypto_cipher: none
                    crypto_hash: none
                    token: %d
                    seqno_unchanged_const: 1
                }
                nodelist {
                %s}
                quorum {
                    provider: corosync_votequorum
                %s}
                logging {
                    to_stderr: no
                    to_syslog: no
                    timestamp: on
                }
                """.formatted(transport, tokenMillis, nodelist, nodes == 2 ? "    two_node: 1\n" : "");
    }

    void startAll() throws IOException, InterruptedException {
        runDemo("--no-rest");
        stoppedByTest.clear();
    }

    private void runDemo(String... options) throws IOException, InterruptedException {
        if (!List.of(options).contains("--no-mount")) {
            Requires.mount();
        }
        var arguments = new ArrayList<>(List.of("demo", "--dir", folder.toString(), "--detach"));
        arguments.addAll(List.of(options));
        var result = program.run(arguments.toArray(String[]::new));
        if (result.output().contains("did not all join within")) {
            throw new AssertionError(result.toString(), new TimeoutException());
        }
        assertThat(result.exitCode()).as(result.toString()).isZero();
    }

    Path directory() {
        return folder;
    }

    Path home(int node) {
        return folder.resolve("n" + node);
    }

    Path mount(int node) {
        return home(node).resolve("pve");
    }

    Path file(int node, String name) {
        return mount(node).resolve(name);
    }

    Program.Result shell(int node, String command) throws IOException, InterruptedException {
        return ShellCalls.run(home(node), command);
    }

    Program.Result pvecm(int node, String... words) throws IOException, InterruptedException {
        var all = new ArrayList<>(List.of("pvecm", "--home", home(node).toString()));
        all.addAll(List.of(words));
        return program.run(all.toArray(String[]::new));
    }

    /** The value behind a label of {@code pvecm status}. */
    String status(int node, String label) throws IOException, InterruptedException {
        return shell(node, "pvecm:status")
                .output()
                .lines()
                .filter(line -> line.startsWith(label + ":"))
                .map(line -> line.substring(label.length() + 1).strip())
                .findFirst()
                .orElse("");
    }

    void awaitMembers(int node, int count) {
        Await.until(
                "n" + node + " sees " + count + " nodes",
                () -> status(node, "Nodes").equals(Integer.toString(count)));
    }

    /** A node that comes back is a member a moment before it votes. */
    void awaitVotes(int node, int count) {
        Await.until(
                "n" + node + " counts " + count + " votes",
                () -> status(node, "Total votes").equals(Integer.toString(count)));
    }

    /** Fails with an assertion instead of a timeout, because the write may have been lost. */
    void awaitContent(int node, String name, String content) {
        assertThatNoException()
                .isThrownBy(() -> Await.until(
                        "n" + node + " has " + name,
                        () -> Files.readString(file(node, name)).equals(content)));
    }

    /** The end without any goodbye. */
    void kill(int node) throws IOException {
        var process = ProcessHandle.of(pid(node)).orElseThrow();
        stoppedByTest.add(node);
        process.destroyForcibly();
        process.onExit().join();
    }

    /** Sends a signal such as {@code STOP} or {@code CONT} to a node. */
    void signal(int node, String name) throws IOException, InterruptedException {
        var kill = new ProcessBuilder("sh", "-c", "kill -" + name + " " + pid(node)).start();
        assertThat(kill.waitFor()).isZero();
    }

    /** The end in order. */
    void end(int node) throws IOException {
        var process = ProcessHandle.of(pid(node)).orElseThrow();
        stoppedByTest.add(node);
        process.destroy();
        process.onExit().join();
    }

    void restart(int node) throws IOException {
        restart(node, Path.of("/usr/bin"));
    }

    /** With a folder whose programs the node finds before those of the machine. */
    void restart(int node, Path programs) throws IOException {
        restartWith(node, "PATH=" + programs + ":" + System.getenv("PATH"));
    }

    /**
     * Restarts a node with an environment variable, as {@code NAME=VALUE}. Like the nodes of the demo, it gets its own session. The kernel
     * divides processor time among sessions (see autogroup in sched(7)), so it would otherwise starve beside the nodes of other tests.
     */
    void restartWith(int node, String variable, String... options) throws IOException {
        var arguments = new ArrayList<>(List.of(
                "env",
                variable,
                program.path().toString(),
                "node",
                "--home",
                home(node).toString(),
                "--name",
                "n" + node,
                "--mount",
                mount(node).toString()));
        arguments.addAll(List.of(options));
        var process = new Program(Path.of("/usr/bin/setsid"))
                .start(home(node).resolve("log/restarted.log"), arguments.toArray(String[]::new));
        restarted.add(process);
        lastRestart.put(node, process);
        stoppedByTest.remove(node);
    }

    /** Starts a node again, with the REST API on a free port. */
    void restartWithRest(int node) throws IOException {
        restartWith(node, "PATH=" + System.getenv("PATH"), "--rest", "127.0.0.1:0");
    }

    /** Tests whether a node has exited although neither {@link #kill} nor {@link #end} has stopped it. */
    boolean hasExitedUnexpectedly(int node) throws IOException {
        var starting = lastRestart.get(node); // has no PID file at first
        return !stoppedByTest.contains(node) && !isRunning(node) && (starting == null || !starting.isAlive());
    }

    boolean isRunning(int node) throws IOException {
        return Files.exists(home(node).resolve("run/quorate.pid"))
                && ProcessHandle.of(pid(node)).filter(ProcessHandle::isAlive).isPresent();
    }

    /** Returns the QEMU processes with this text among their arguments, such as the cluster's directory or a home. */
    static List<ProcessHandle> guests(String argument) {
        return ProcessHandle.allProcesses()
                .filter(process -> process.info().command().orElse("").contains("qemu-system"))
                .filter(process -> process.info().commandLine().orElse("").contains(argument))
                .toList();
    }

    /** Guests outlive their nodes. */
    void killGuests() {
        for (var guest : guests(folder + "/")) {
            guest.destroyForcibly();
            guest.onExit().join();
        }
    }

    long pid(int node) throws IOException {
        return Long.parseLong(
                Files.readString(home(node).resolve("run/quorate.pid")).strip());
    }

    /** All files of a mount with their content. */
    TreeMap<String, String> tree(int node) throws IOException {
        var tree = new TreeMap<String, String>();
        try (var paths = Files.walk(mount(node))) {
            for (var path : paths.toList()) {
                var name = mount(node).relativize(path).toString();
                boolean link = Files.isSymbolicLink(path);
                if (!link && Files.isRegularFile(path) && !name.startsWith(".")) {
                    tree.put(name, Files.readString(path));
                } else if (!link && Files.isDirectory(path)) {
                    tree.put(name + "/", "");
                }
            }
        }
        return tree;
    }

    @Override
    public void close() throws IOException {
        Program.Result result;
        try {
            result = program.run("demo", "--stop", "--dir", folder.toString());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the nodes stop", e);
        } finally {
            for (var process : restarted) {
                process.destroyForcibly().onExit().join();
            }
        }
        assertThat(result.exitCode()).as(result.toString()).isZero();
    }
}

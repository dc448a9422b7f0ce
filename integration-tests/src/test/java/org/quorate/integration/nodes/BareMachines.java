package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.quorate.integration.corosync.Command;

/** Machines that become a cluster by commands: each has a home, and an address in each of two networks. */
final class BareMachines implements AutoCloseable {
    private final Map<Integer, Program> installed = new TreeMap<>();
    private final Map<Integer, Process> running = new TreeMap<>();
    private final Path folder;
    private final int network;

    /**
     * All off.
     *
     * @param network the second number of their addresses; those of the second link have the next
     */
    BareMachines(Path folder, int network) {
        this.folder = folder;
        this.network = network;
    }

    /** Gives a machine another distribution than the one that was just built. */
    void install(int node, Program program) {
        installed.put(node, program);
    }

    private Program program(int node) {
        return installed.getOrDefault(node, Program.ofDistribution());
    }

    Path home(int node) {
        return folder.resolve("n" + node);
    }

    Path mount(int node) {
        return home(node).resolve("pve");
    }

    String address(int link, int node) {
        return "127.%d.%d.%d".formatted(network + link, ProcessHandle.current().pid() % 250, node);
    }

    Program.Result pvecm(int node, String... words) throws IOException, InterruptedException {
        var all = new ArrayList<>(List.of("pvecm", "--home", home(node).toString()));
        all.addAll(List.of(words));
        return program(node).run(all.toArray(String[]::new));
    }

    /** One that must succeed. */
    String done(int node, String... words) throws IOException, InterruptedException {
        var result = pvecm(node, words);
        assertThat(result.exitCode())
                .as("%s on n%d: %s", List.of(words), node, result)
                .isZero();
        return result.output();
    }

    String shell(int node, String command) throws IOException, InterruptedException {
        if (!installed.containsKey(node)) {
            return ShellCalls.run(home(node), command).output();
        }
        return program(node)
                .run("shell", "--home", home(node).toString(), "-c", command)
                .output();
    }

    /** What an operator types in the tree of a node. */
    Command.Answer sh(int node, String script) {
        return Command.of("sh", "-c", "cd " + mount(node) + " && " + script).run();
    }

    // ---- switched on and off

    void start(int node, String... options) throws IOException {
        startAs(node, "n" + node, options);
    }

    void startAs(int node, String name, String... options) throws IOException {
        var words = new ArrayList<>(List.of("node", "--home", home(node).toString(), "--name", name));
        words.addAll(List.of(options));
        running.put(node, program(node).start(folder.resolve("output" + node), words.toArray(String[]::new)));
    }

    private Process process(int node) {
        return Objects.requireNonNull(running.get(node), "n" + node + " was never started");
    }

    void stop(int node) {
        var process = process(node);
        process.destroy();
        process.onExit().join();
    }

    /** As a power failure does it. */
    void kill(int node) {
        var process = process(node);
        process.destroyForcibly();
        process.onExit().join();
    }

    /** {@code STOP} and {@code CONT}: as a machine that hangs for a while. */
    void signal(int node, String signal) {
        Command.of("sh", "-c", "kill -" + signal + " " + process(node).pid()).output();
    }

    void awaitEnd(int node) {
        Await.until("n" + node + " has ended", () -> !process(node).isAlive());
    }

    String output(int node) throws IOException {
        return Files.readString(folder.resolve("output" + node));
    }

    // ---- together

    /** As an administrator copies them. */
    void copyFiles(int from, int to) throws IOException {
        Files.createDirectories(home(to).resolve("etc"));
        for (var file : List.of("corosync.conf", "authkey")) {
            Files.copy(
                    home(from).resolve("etc").resolve(file),
                    home(to).resolve("etc").resolve(file),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** It runs, and is in no cluster. */
    void awaitAlone(int node) {
        Await.until("n" + node + " runs without a cluster", () -> {
            var state = shell(node, "node:state");
            return state.contains("alone=yes") && state.contains("tree=synced");
        });
    }

    /** All are there. */
    void awaitVotes(int node, int votes) {
        awaitVotes(node, votes, votes);
    }

    /** Of a count that is quorate. */
    void awaitVotes(int node, int expected, int total) {
        Await.until("n" + node + " counts " + total + " of " + expected + " votes", () -> {
            var status =
                    installed.containsKey(node) ? pvecm(node, "status") : ShellCalls.run(home(node), "pvecm:status");
            return status.exitCode() == 0
                    && status.output()
                            .matches("(?s).*Expected votes: +" + expected + "\\n.*Total votes: +" + total + "\\n.*");
        });
    }

    /** A node that runs without a cluster joins that of the first, which has the REST API. */
    void add(int node) {
        var joined = tryToAdd(node);
        assertThat(joined.exitCode()).as("n%d joins: %s", node, joined).isZero();
    }

    Program.Result tryToAdd(int node) {
        return tryToAdd(node, 1);
    }

    Program.Result tryToAdd(int node, int member) {
        try {
            var invitation = done(member, "token").lines().toList().getLast().split(" add ", 2)[1];
            var words = new ArrayList<>(List.of("add"));
            words.addAll(List.of(invitation.split(" ")));
            words.addAll(List.of("--link0", address(0, node)));
            return pvecm(node, words.toArray(String[]::new));
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    /** The machine with the next number, by the files of the first. */
    void join(int node, String... options) throws IOException, InterruptedException {
        done(1, "addnode", "n" + node, "--link0", address(0, node));
        assertThat(pvecm(1, "status").exitCode())
                .as("a node that is to come costs no quorum")
                .isZero();
        copyFiles(1, node);
        start(node, options);
        awaitVotes(node, node);
        awaitVotes(1, node);
    }

    @Override
    public void close() {
        running.values().forEach(Process::destroy);
        running.values().forEach(node -> node.onExit().join());
    }
}

package org.quorate.plugin.kit;

import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** One node process of a {@link ClusterExtension}. Start and stop it from one thread. */
public final class ClusterNode {
    static final String REST_ADDRESS = "127.0.0.1";

    private static final int LOG_LINES = 60;

    private final RunningCluster cluster;
    private final int id;
    private final String address;
    private final Path home;
    private final List<ProcessHandle> children = new ArrayList<>();
    private volatile @Nullable Process process;
    private @Nullable HttpClient http;
    private @Nullable RestClient rest;

    ClusterNode(RunningCluster cluster, int id, String address, Path directory) {
        this.cluster = cluster;
        this.id = id;
        this.address = address;
        this.home = directory.resolve("n" + id);
    }

    /** Returns the node id, starting at 1. */
    public int id() {
        return id;
    }

    /** Returns the name in the nodelist: {@code n1}, {@code n2} or {@code n3}. */
    public String name() {
        return "n" + id;
    }

    /** Returns the loopback address of the node's link. */
    public String address() {
        return address;
    }

    /** Returns the home directory. */
    public Path home() {
        return home;
    }

    /** Returns the content of {@code log/quorate.log}. */
    public String log() throws IOException {
        return Processes.text(home.resolve("log/quorate.log"));
    }

    /** Waits until the log contains the text. */
    public void awaitLog(String text) throws InterruptedException {
        Await.until("the log of " + name() + " contains '" + text + "'", () -> log().contains(text));
    }

    /**
     * Runs a shell command and returns its output without trailing white space.
     *
     * @throws AssertionError if the command fails
     */
    public String shell(String command) throws IOException, InterruptedException {
        var result = tryShell(command);
        if (result.exitCode() != 0) {
            throw new AssertionError("'" + command + "' on " + name() + " exited with " + result.exitCode() + ": "
                    + (result.errors() + result.output()).strip());
        }
        return result.output().stripTrailing();
    }

    /** Runs a shell command that may fail. */
    public ShellResult tryShell(String command) throws IOException, InterruptedException {
        return tryShell(command, "");
    }

    /** Runs a shell command that may fail, with text on its standard input. */
    public ShellResult tryShell(String command, String input) throws IOException, InterruptedException {
        return cluster.processes()
                .run(List.of("shell", "--home", home.toString(), "-c", command), input, cluster.directory());
    }

    /**
     * Returns a client that is logged in as {@code root@pam}. A restart changes the port, so call this method again
     * afterwards.
     */
    public synchronized RestClient rest() throws InterruptedException {
        if (!cluster.options().rest()) {
            throw new IllegalStateException("the cluster has no REST API; create it with withRest()");
        }
        if (rest == null) {
            var client = new AtomicReference<RestClient>();
            Await.until(name() + " accepts a REST login", () -> {
                client.set(login());
                return true;
            });
            rest = client.get();
        }
        return Objects.requireNonNull(rest);
    }

    private RestClient login() throws Exception {
        int port = Integer.parseInt(shell("rest:port").strip());
        if (http == null) {
            http = RestClient.trusting(shell("tree:cat pve-root-ca.pem"));
        }
        return new RestClient(http, port).login(RunningCluster.USER, cluster.password());
    }

    /** Returns whether the process is running. */
    public boolean isRunning() {
        var current = process;
        return current != null && current.isAlive();
    }

    /** Sends SIGKILL and waits for the exit. Processes that the node started keep running until the cluster stops. */
    public void kill() {
        var current = process;
        if (current != null && current.isAlive()) {
            current.descendants().forEach(children::add);
            current.destroyForcibly().onExit().join();
        }
    }

    /**
     * Sends SIGTERM and waits for the exit.
     *
     * @throws AssertionError if the node had to be killed
     */
    public void stop() throws InterruptedException {
        var current = process;
        if (current != null && current.isAlive()) {
            current.descendants().forEach(children::add);
            current.destroy();
            if (!current.waitFor(Await.DEFAULT_TIMEOUT)) {
                kill();
                throw new AssertionError(
                        name() + " did not stop within " + Await.DEFAULT_TIMEOUT.toSeconds() + " s and was killed");
            }
        }
    }

    /**
     * Starts a stopped or killed node with its data, and waits until its plugins are active. Use {@link
     * ClusterExtension#awaitQuorum} to wait for the cluster.
     */
    public void start() throws IOException, InterruptedException {
        launch();
        cluster.awaitPlugins(this);
    }

    /** Stops the node if it is running, and starts it again. */
    public void restart() throws IOException, InterruptedException {
        stop();
        start();
    }

    void launch() throws IOException {
        if (isRunning()) {
            throw new IllegalStateException(name() + " is already running; use restart()");
        }
        var arguments = new ArrayList<>(List.of("node", "--home", home.toString(), "--name", name()));
        if (cluster.options().rest()) {
            arguments.addAll(List.of("--rest", REST_ADDRESS + ":0"));
        }
        disconnect();
        Files.createDirectories(console().getParent());
        process = cluster.processes().start(arguments, console());
    }

    /** Waits like {@link Await#untilAsserted}, but fails at once if the process exits. */
    void await(String description, Await.Assertions assertions) throws InterruptedException {
        Await.until(description, () -> {
            if (isRunning()) {
                assertions.check();
            }
            return true;
        });
        if (!isRunning()) {
            throw new AssertionError(name() + " exited while the test waited until " + description);
        }
    }

    /** Kills the node and the processes that it has started. */
    void destroy() {
        kill();
        children.forEach(ProcessHandle::destroyForcibly);
        disconnect();
    }

    private synchronized void disconnect() {
        if (http != null) {
            http.shutdownNow();
        }
        http = null;
        rest = null;
    }

    /** Returns the end of the log and of the process output. */
    String report() {
        return tail(home.resolve("log/quorate.log")) + tail(console());
    }

    private Path console() {
        return home.resolve("log/console.log");
    }

    private static String tail(Path file) {
        try {
            var lines = Processes.text(file).lines().toList();
            var last = lines.subList(Math.max(0, lines.size() - LOG_LINES), lines.size());
            return last.isEmpty() ? "" : "\n==> " + file + " <==\n" + String.join("\n", last);
        } catch (IOException e) {
            return "\n" + file + " cannot be read: " + e;
        }
    }

    @Override
    public String toString() {
        return name();
    }
}

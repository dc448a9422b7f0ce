package org.quorate.tools.bench;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import org.quorate.cli.client.CommandClient;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.input.IoErrors;
import org.quorate.launcher.FileTrees;
import org.quorate.launcher.HomeDirectories;
import org.quorate.launcher.Mounts;
import org.quorate.launcher.StartException;
import org.quorate.tools.demo.DemoNode;
import org.quorate.tools.demo.DemoState;

/** A Quorate cluster. Each node is a process with its own home directory and is controlled through its shell. */
final class QuorateNodes implements BenchCluster {
    /** The resolution of start times. */
    static final int POLL_MILLIS = 20;

    /** Reported only by Quorate. */
    private static final String ROTATION = "rotation_us";

    private static final String CORES = "cpu";
    static final String LOG = "log/quorate.log";

    /** The timeout for a new ring; much longer than the token and consensus timeouts together. */
    private static final int NEW_RING_SECONDS = 60;

    /** The nodes are quiet when together they use less than {@link #QUIET_CPU} within this time. */
    private static final Duration QUIET_WINDOW = Duration.ofMillis(500);

    private static final Duration QUIET_CPU = Duration.ofMillis(100);
    private static final int MAX_QUIET_WINDOWS = 30;

    /** Separates the ports of two Quorate clusters on the same addresses. */
    private static final int SECOND_PORT_OFFSET = 20;

    private final Series series;
    private final Optional<String> features;
    private final boolean benchCommands;
    private final List<Integer> nodes;
    private final Optional<Path> settings;
    private final Path directory;
    private final Path program;
    private final Network network;
    private final TransportSettings transportSettings;
    private final Timers timers;
    private final OptionalInt token;
    private final Optional<ClusterKey> key;
    private final Optional<IntFunction<String>> second;
    private final ChildProcesses children;
    private final boolean mounts = Mounts.possible();
    private final Map<Integer, Process> running = new ConcurrentHashMap<>();
    private final Map<Integer, RingLog> logs = new ConcurrentHashMap<>();
    private final Duration startTimeout;
    private int groups;
    private boolean rest;

    /**
     * Creates the cluster without starting it.
     *
     * @param directory the parent of the home directories
     * @param program the path of {@code bin/quorate}
     * @param key present if traffic is encrypted
     * @param second maps a node to its address on link 1; empty for a single link
     */
    QuorateNodes(
            BenchOptions options,
            Series series,
            Timers timers,
            Path directory,
            Path program,
            Network network,
            Optional<ClusterKey> key,
            Optional<IntFunction<String>> second,
            ChildProcesses children) {
        this.series = series;
        this.features = options.features(series);
        this.benchCommands = options.needsBenchCommands();
        this.nodes = options.numbers();
        this.settings = options.settings();
        this.directory = directory;
        this.program = program;
        this.network = network;
        this.transportSettings = options.transportSettings();
        this.timers = timers;
        this.token = timers.token(options);
        this.key = key;
        this.second = second;
        this.children = children;
        this.startTimeout = options.timeout();
    }

    /** Lets the nodes that start from now on serve the REST API on a free port. */
    void enableRest() {
        rest = true;
    }

    /** Returns the parent of the home directories. */
    Path directory() {
        return directory;
    }

    @Override
    public Series series() {
        return series;
    }

    @Override
    public String name() {
        return "quorate" + features.map(" "::concat).orElse("");
    }

    @Override
    public int tokenMillis() throws StartException {
        try {
            return ClusterConfig.load(node(1).config()).totem().tokenMillis();
        } catch (ConfigurationException e) {
            throw new StartException(
                    StartException.CONFIGURATION,
                    e.problems().stream().map(Object::toString).toList());
        }
    }

    @Override
    public void configure() throws StartException {
        int port = network.port() + (series == Series.SECOND ? SECOND_PORT_OFFSET : 0);
        for (int number : nodes) {
            Path config = node(number).config();
            try {
                Files.createDirectories(config.getParent());
                Files.writeString(
                        config, BenchConfig.text(network, port, transportSettings, timers, token, nodes, second));
            } catch (IOException e) {
                throw StartException.environment(config + ": " + IoErrors.describe(e) + "; choose another --dir");
            }
            if (settings.isPresent()) {
                copySettings(settings.get(), node(number).home());
            }
            if (key.isPresent()) {
                key.get().copyBeside(config);
            }
        }
    }

    @Override
    public RingLog rings(int node) {
        return Optional.ofNullable(logs.get(node)).orElseThrow();
    }

    @Override
    public double startAll() throws StartException, InterruptedException {
        configure();
        return Parallel.on(nodes, this::start).stream()
                .mapToDouble(Double::doubleValue)
                .max()
                .orElseThrow();
    }

    private static void copySettings(Path file, Path home) throws StartException {
        try {
            Files.copy(file, new HomeDirectories(home).settings());
        } catch (IOException e) {
            throw StartException.environment("--settings " + file + ": " + IoErrors.describe(e));
        }
    }

    @Override
    public double restart(int number) throws StartException, InterruptedException {
        ChildProcesses.stop(List.of(process(number)));
        awaitMembers(nodes.size() - 1);
        double seconds = start(number);
        awaitCommands();
        return seconds;
    }

    @Override
    public void awaitMembers(int members) throws StartException {
        ask(1, "bench:await " + members + " " + NEW_RING_SECONDS);
    }

    /** Waits until all nodes are quorate in a full ring and have synchronized their file systems. */
    void awaitSynchronized() throws StartException, InterruptedException {
        for (int number : nodes) {
            Poll.until(node(number).name() + " is synchronized", () -> isSynchronized(number));
        }
    }

    boolean isSynchronized(int number) {
        return DemoState.of(node(number))
                .filter(state -> state.joined(nodes.size()))
                .isPresent();
    }

    /**
     * Waits up to 15 s for background work, such as compilation and writing the history, which would disturb the next
     * measurement of either cluster.
     */
    void awaitQuiet() throws StartException, InterruptedException {
        for (int window = 0; window < MAX_QUIET_WINDOWS; window++) {
            Duration before = cpu();
            Thread.sleep(QUIET_WINDOW);
            if (cpu().minus(before).compareTo(QUIET_CPU) < 0) {
                return;
            }
        }
    }

    @Override
    public Duration cpu() throws StartException {
        return ChildProcesses.cpu(running.values());
    }

    @Override
    public long diskBytes(int number) throws StartException {
        return DiskWrites.of(process(number));
    }

    boolean isRunning(int number) {
        return running.containsKey(number);
    }

    /** Kills a node and waits until its process has exited. */
    void destroy(int number) throws StartException, InterruptedException {
        process(number).destroyForcibly().waitFor();
        running.remove(number);
    }

    /** Stops a node if it is running, and deletes its data. */
    void stopAndErase(int number) throws StartException, InterruptedException {
        if (isRunning(number)) {
            ChildProcesses.stop(List.of(process(number)));
            running.remove(number);
        }
        awaitMembers(nodes.size() - 1);
        erase(node(number).home());
    }

    private static void erase(Path home) throws StartException {
        try {
            FileTrees.delete(home.resolve("db"));
            FileTrees.delete(home.resolve("state"));
        } catch (IOException e) {
            throw StartException.environment(home + ": " + IoErrors.describe(e));
        }
    }

    /** Deletes the data of a stopped node, starts it and waits for the state transfer. */
    StateTransfer startEmpty(int number) throws StartException, InterruptedException {
        Path home = node(number).home();
        Path log = home.resolve(LOG);
        erase(home);
        try {
            int known = Files.readAllLines(log).size();
            var started = LocalDateTime.now(ZoneId.systemDefault());
            long beganNanos = System.nanoTime();
            Process process = launch(number);
            while (process.isAlive() && System.nanoTime() - beganNanos < startTimeout.toNanos()) {
                Thread.sleep(Duration.ofSeconds(1)); // The times come from the log, so poll rarely.
                var fetch = StateTransfer.of(
                        Files.readAllLines(log).stream().skip(known).toList(), nodes.size(), started);
                if (fetch.isPresent()) {
                    return fetch.get();
                }
            }
        } catch (IOException e) {
            throw StartException.environment(home + ": " + IoErrors.describe(e));
        }
        throw StartException.environment(node(number).name() + " did not receive the cluster file system; see " + log);
    }

    /** Returns the files per second that clients of the Java API create on node 1. */
    double created(int clients, int sizeBytes, int seconds) throws StartException {
        return ask(1, "bench:tree " + clients + " " + sizeBytes + " " + seconds + " true")
                .number("files_s");
    }

    @Override
    public void terminate(int number, Duration timeout) throws StartException, InterruptedException {
        ChildProcesses.terminate(node(number).name(), process(number), timeout);
        running.remove(number);
    }

    @Override
    public void checkAlive() throws StartException {
        for (int number : running.keySet()) {
            checkAlive(number);
        }
    }

    private void checkAlive(int number) throws StartException {
        Process process = process(number);
        if (!process.isAlive()) {
            var lines = new ArrayList<>(List.of(node(number).name() + " exited with code " + process.exitValue()));
            lines.addAll(node(number).lastOutput());
            throw new StartException(StartException.ENVIRONMENT, lines);
        }
    }

    /** Waits for the {@code bench:*} commands, which may appear after the ring has formed. */
    void awaitCommands() throws StartException, InterruptedException {
        if (benchCommands) {
            for (int number : nodes) {
                Poll.until(
                        node(number).name() + " has the bench commands",
                        () -> succeeds(number, "bench:await " + nodes.size() + " 1"));
            }
        }
    }

    @Override
    public Process launch(int number) throws StartException {
        return launch(number, network.inside(number), List.of());
    }

    /** Starts a node with a command prefix, which must {@code exec} it, and additional arguments. */
    Process launch(int number, List<String> prefix, List<String> arguments) throws StartException {
        logs.put(number, new RingLog(node(number).home().resolve(LOG)));
        var builder = node(number).builder(prefix, program, mounts, rest);
        builder.command().addAll(arguments);
        features.ifPresent(list -> builder.command().addAll(List.of("--features", list)));
        Process process = children.start(builder);
        running.put(number, process);
        return process;
    }

    /** Starts a node and returns the seconds until it is quorate in a full ring. */
    double start(int number) throws StartException, InterruptedException {
        DemoNode node = node(number);
        long beganNanos = System.nanoTime();
        launch(number);
        while (true) {
            Optional<DemoState> state = DemoState.of(node);
            double seconds = (System.nanoTime() - beganNanos) / 1e9;
            if (state.filter(known -> known.quorate() && known.members().size() == nodes.size())
                    .isPresent()) {
                return seconds;
            }
            checkAlive(number);
            if (seconds > startTimeout.toSeconds()) {
                throw StartException.environment(
                        node.name() + " was not quorate with " + nodes.size() + " members within "
                                + startTimeout.toSeconds() + " s; see " + node.home() + "/log/quorate.log");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    @Override
    public Throughput throughput(int sizeBytes, int senders, int warmSeconds, int seconds)
            throws StartException, InterruptedException {
        String group = group();
        var replies = Parallel.on(
                nodes,
                number -> ask(
                        number,
                        "bench:throughput --warm " + warmSeconds + " " + group + " " + nodes.size() + " " + sizeBytes
                                + " " + seconds + " " + (number <= senders)));
        return throughput(replies, CORES);
    }

    /**
     * Averages the results of the nodes.
     *
     * @param coresKey the key of a node's CPU usage
     */
    static Throughput throughput(List<KeyValues> replies, String coresKey) throws StartException {
        List<Double> messages = new ArrayList<>();
        List<Double> megabytes = new ArrayList<>();
        List<Double> rotations = new ArrayList<>();
        List<Double> pauses = new ArrayList<>();
        double cores = 0;
        for (KeyValues reply : replies) {
            messages.add(reply.number("msgs_s"));
            megabytes.add(reply.number("mb_s"));
            if (reply.values().containsKey(ROTATION)) {
                rotations.add(reply.number(ROTATION));
            }
            pauses.addAll(reply.numbers("gc_ms"));
            cores += reply.number(coresKey);
        }
        return new Throughput(
                Statistics.mean(messages), Statistics.mean(megabytes), cores, Statistics.median(rotations), pauses);
    }

    @Override
    public Latency latency(int sender, int sizeBytes, int count, int pauseMillis, int warmSeconds)
            throws StartException, InterruptedException {
        String group = group();
        String common = " " + group + " " + nodes.size() + " ";
        var replies = Parallel.on(
                nodes,
                number -> ask(
                        number,
                        number == sender
                                ? "bench:latency --warm " + warmSeconds + common + sizeBytes + " " + count + " "
                                        + pauseMillis * 1000
                                : "bench:listen" + common + 600));
        KeyValues reply = replies.get(sender - 1);
        return new Latency(reply.number("p50_us"), reply.number("p99_us"));
    }

    @Override
    public String ring() throws StartException {
        return ask(1, "bench:await " + nodes.size() + " " + NEW_RING_SECONDS)
                .values()
                .getOrDefault("ring", "");
    }

    @Override
    public OptionalDouble formed() throws StartException {
        List<FormedRing> all = new ArrayList<>();
        for (int number : nodes) {
            FormedRing.of(node(number).home().resolve(LOG), nodes.size()).ifPresent(all::add);
        }
        return all.size() == nodes.size() ? OptionalDouble.of(FormedRing.seconds(all)) : OptionalDouble.empty();
    }

    @Override
    public double longest(int number, int sizeBytes, int count, int pauseMillis) throws StartException {
        return ask(
                                number,
                                "bench:latency --warm 0 " + group() + " 1 " + sizeBytes + " " + count + " "
                                        + pauseMillis * 1000)
                        .number("max_us")
                / 1e6;
    }

    /** Returns a unique group name. Called concurrently. */
    private synchronized String group() {
        return "bench" + ++groups;
    }

    @Override
    public List<Memory> memory() throws StartException {
        List<Memory> all = new ArrayList<>();
        for (Process process : running.values()) {
            all.add(Memory.of(process));
        }
        return all;
    }

    /** Starts the observer, which polls every millisecond, before killing the node. */
    @Override
    public double kill(int number) throws StartException, InterruptedException {
        Process victim = process(number);
        long[] nanos = new long[2];
        Parallel.on(List.of(1, number), part -> {
            if (part == 1) {
                awaitMembers(nodes.size() - 1);
                nanos[1] = System.nanoTime();
            } else {
                Thread.sleep(Duration.ofMillis(500));
                nanos[0] = System.nanoTime();
                victim.destroyForcibly();
            }
            return true;
        });
        running.remove(number);
        return (nanos[1] - nanos[0]) / 1e9;
    }

    @Override
    public void stop() throws InterruptedException {
        ChildProcesses.stop(running.values());
        running.clear();
        for (int number : nodes) {
            Mounts.unmount(node(number).mount());
        }
    }

    @Override
    public List<Path> trees() throws StartException, InterruptedException {
        List<Path> all = new ArrayList<>();
        for (int number : nodes) {
            tree(number).ifPresent(all::add);
        }
        return all.size() == nodes.size() ? all : List.of();
    }

    /** Returns the mount point of a running node; empty if the file system is not mounted. */
    Optional<Path> tree(int number) throws StartException, InterruptedException {
        long beganNanos = System.nanoTime();
        while (mounts
                && mount(number).isEmpty()
                && System.nanoTime() - beganNanos < Duration.ofSeconds(20).toNanos()) {
            Thread.sleep(POLL_MILLIS);
        }
        return mount(number);
    }

    @Override
    public boolean hasMounts() {
        return mounts;
    }

    @Override
    public Optional<Path> mount(int number) throws StartException {
        Path mount = node(number).mount();
        Path process = Path.of("/proc", Long.toString(process(number).pid()));
        return Mounts.mounted(process.resolve("mounts"), mount)
                ? Optional.of(network.separateMounts() ? process.resolve("root" + mount) : mount)
                : Optional.empty();
    }

    /** Runs a shell command and parses its output. */
    KeyValues ask(int number, String command) throws StartException {
        return KeyValues.parse(shell(number, command));
    }

    /** Runs a shell command that may fail. */
    boolean succeeds(int number, String command) throws StartException {
        return CommandClient.ask(node(number).home(), command).exitCode() == 0;
    }

    /** Runs a shell command and returns its output. */
    String shell(int number, String command) throws StartException {
        var reply = CommandClient.ask(node(number).home(), command);
        if (reply.exitCode() != 0) {
            throw StartException.environment(
                    node(number).name() + ": " + command + ": " + reply.errors().strip());
        }
        return reply.output();
    }

    private Process process(int number) throws StartException {
        return Optional.ofNullable(running.get(number))
                .orElseThrow(() -> StartException.environment("n" + number + " is not running"));
    }

    private DemoNode node(int number) {
        return new DemoNode(directory, number);
    }
}

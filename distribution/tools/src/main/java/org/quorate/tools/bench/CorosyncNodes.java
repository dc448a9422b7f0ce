package org.quorate.tools.bench;

import java.io.BufferedReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.quorate.input.IoErrors;
import org.quorate.launcher.Mounts;
import org.quorate.launcher.StartException;

/** A corosync cluster in network namespaces. The load comes from {@code cpg_bench}, an ordinary CPG client. */
final class CorosyncNodes implements BenchCluster {
    private static final int COMMAND_SECONDS = 60;
    private static final String CORES = "daemon_cpu";
    private static final int POLL_MILLIS = 20;

    private final List<Integer> nodes;
    private final Namespaces namespaces;
    private final Path program;
    private final Optional<Path> treeProgram;
    private final String version;
    private final TransportSettings transportSettings;
    private final OptionalInt token;
    private final Optional<ClusterKey> key;
    private final boolean second;
    private final ChildProcesses children;
    private final Map<Integer, Process> running = new ConcurrentHashMap<>();
    private final Map<Integer, Process> trees = new ConcurrentHashMap<>();
    private final Map<Integer, Path> mounts = new ConcurrentHashMap<>();
    private final Map<Integer, RingLog> logs = new ConcurrentHashMap<>();
    private final Duration startTimeout;
    private int groups;

    /**
     * Creates the cluster without starting it.
     *
     * @param key present if traffic is encrypted
     * @param second whether to configure link 1
     */
    CorosyncNodes(
            BenchOptions options,
            Timers timers,
            Namespaces namespaces,
            CorosyncTools tools,
            Optional<ClusterKey> key,
            boolean second,
            ChildProcesses children) {
        this.nodes = options.numbers();
        this.namespaces = namespaces;
        this.program = tools.program();
        this.treeProgram = tools.files().map(CorosyncTools.FilePrograms::tree);
        this.version = tools.version();
        this.transportSettings = options.transportSettings();
        this.token = timers.token(options);
        this.key = key;
        this.second = second;
        this.children = children;
        this.startTimeout = options.timeout();
    }

    @Override
    public Series series() {
        return Series.PEER;
    }

    @Override
    public String name() {
        return "corosync " + version + " " + transportSettings.transport();
    }

    @Override
    public int tokenMillis() throws StartException {
        var reply = run(1, "corosync-cmapctl", "-g", "runtime.config.totem.token");
        Matcher matcher = Pattern.compile("= (\\d+)").matcher(reply.text());
        if (!matcher.find()) {
            throw StartException.environment("corosync-cmapctl: " + reply.text().strip());
        }
        return Integer.parseInt(matcher.group(1));
    }

    @Override
    public void configure() throws StartException {
        var reply = children.run(
                namespaces.argv("corosync-conf", transportSettings.transport(), String.join(";", totem())),
                COMMAND_SECONDS);
        if (reply.exitCode() != 0) {
            throw StartException.environment(
                    "cluster.sh corosync-conf: " + reply.text().strip());
        }
        if (second) {
            for (int node : nodes) {
                addSecond(namespaces.configuration(node));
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

    /** Adds link 1, because the script configures only link 0. */
    private void addSecond(Path file) throws StartException {
        try {
            String text = Files.readString(file);
            for (int node : nodes) {
                String first = "ring0_addr: " + namespaces.address(node) + "\n";
                text = text.replace(first, first + "ring1_addr: " + namespaces.secondAddress(node) + "\n");
            }
            Files.writeString(file, text);
        } catch (IOException e) {
            throw StartException.environment(file + ": " + IoErrors.describe(e));
        }
    }

    @Override
    public OptionalDouble formed() {
        return OptionalDouble.empty();
    }

    /** Returns extra lines for the totem section. They override those of the script because they come last. */
    private List<String> totem() {
        List<String> lines = new ArrayList<>();
        token.ifPresent(millis -> lines.add("token: " + millis));
        key.ifPresent(made -> lines.addAll(List.of(
                "crypto_cipher: " + transportSettings.cipher(),
                "crypto_hash: " + transportSettings.hash(),
                "keyfile: " + made.file())));
        return lines;
    }

    @Override
    public double restart(int node) throws StartException, InterruptedException {
        terminate(node, startTimeout);
        awaitMembers(1, nodes.size() - 1);
        return start(node);
    }

    @Override
    public void terminate(int node, Duration timeout) throws StartException, InterruptedException {
        Process tree = trees.remove(node);
        if (tree != null) {
            ChildProcesses.terminate("cpg_tree of node " + node, tree, timeout);
        }
        mounts.remove(node);
        ChildProcesses.terminate("corosync of node " + node, process(node), timeout);
        running.remove(node);
    }

    @Override
    public void checkAlive() throws StartException {
        for (var entry : running.entrySet()) {
            if (!entry.getValue().isAlive()) {
                throw StartException.environment("corosync of node " + entry.getKey() + " exited with code "
                        + entry.getValue().exitValue() + "; run corosync -f to see the cause");
            }
        }
    }

    @Override
    public Process launch(int node) throws StartException {
        logs.put(node, new RingLog(namespaces.directory(node).resolve("log/corosync.log")));
        var builder = ChildProcesses.builder(namespaces.argv("exec", Integer.toString(node), "corosync", "-f"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.DISCARD);
        Process process = children.start(builder);
        running.put(node, process);
        return process;
    }

    private double start(int node) throws StartException, InterruptedException {
        long beganNanos = System.nanoTime();
        launch(node);
        awaitMembers(node, nodes.size());
        return (System.nanoTime() - beganNanos) / 1e9;
    }

    @Override
    public void awaitMembers(int members) throws StartException, InterruptedException {
        awaitMembers(1, members);
    }

    private void awaitMembers(int node, int members) throws StartException, InterruptedException {
        long beganNanos = System.nanoTime();
        while (!quorate(run(node, "corosync-quorumtool", "-s").text(), members)) {
            checkAlive();
            if (System.nanoTime() - beganNanos > startTimeout.toNanos()) {
                throw StartException.environment("corosync of node " + node + " was not quorate with " + members
                        + " members within " + startTimeout.toSeconds() + " s");
            }
            Thread.sleep(POLL_MILLIS);
        }
    }

    /** Parses the output of {@code corosync-quorumtool -s}. */
    static boolean quorate(String text, int members) {
        return Pattern.compile("(?m)^Nodes:\\s+" + members + "$").matcher(text).find()
                && Pattern.compile("(?m)^Quorate:\\s+Yes$").matcher(text).find();
    }

    @Override
    public Throughput throughput(int sizeBytes, int senders, int warmSeconds, int seconds)
            throws StartException, InterruptedException {
        String group = group();
        var replies = Parallel.on(nodes, node -> {
            var argv = load("thr", group, sizeBytes);
            argv.addAll(List.of("-w", Integer.toString(warmSeconds), "-t", Integer.toString(seconds)));
            argv.addAll(List.of("-p", Long.toString(process(node).pid())));
            if (node <= senders) {
                argv.add("-S");
            }
            return checked(node, run(node, warmSeconds + seconds + COMMAND_SECONDS, argv.toArray(String[]::new)));
        });
        return QuorateNodes.throughput(replies, CORES);
    }

    /** The other nodes receive until they are stopped. */
    @Override
    public Latency latency(int sender, int sizeBytes, int count, int pauseMillis, int warmSeconds)
            throws StartException, InterruptedException {
        String group = group();
        List<Process> receivers = new ArrayList<>();
        try {
            for (int node : nodes) {
                if (node != sender) {
                    receivers.add(children.start(builder(node, load("lat", group, sizeBytes))
                            .redirectErrorStream(true)
                            .redirectOutput(ProcessBuilder.Redirect.DISCARD)));
                }
            }
            var argv = load("lat", group, sizeBytes);
            argv.addAll(List.of("-n", Integer.toString(count), "-i", Integer.toString(pauseMillis * 1000), "-S"));
            KeyValues reply = checked(sender, run(sender, COMMAND_SECONDS, argv.toArray(String[]::new)));
            return new Latency(reply.number("p50_us"), reply.number("p99_us"));
        } finally {
            ChildProcesses.stop(receivers);
        }
    }

    @Override
    public double longest(int node, int sizeBytes, int count, int pauseMillis) throws StartException {
        var argv = new ArrayList<>(List.of(program.toString(), "lat", "-g", group(), "-m", "1", "-S"));
        argv.addAll(List.of("-s", Integer.toString(sizeBytes), "-n", Integer.toString(count)));
        argv.addAll(List.of("-i", Integer.toString(pauseMillis * 1000)));
        return checked(node, run(node, COMMAND_SECONDS, argv.toArray(String[]::new)))
                        .number("max_us")
                / 1e6;
    }

    /** Corosync has no file system, so each node runs {@code cpg_tree}, a minimal one that replicates over CPG. */
    @Override
    public Optional<Path> mount(int node) throws StartException {
        if (hasMounts() && !mounts.containsKey(node)) {
            Path program = treeProgram.orElseThrow();
            Path directory = newDirectory(program.resolveSibling("trees"));
            Process process = startTree(node, List.of(program.toString(), directory + ".db", directory.toString()));
            trees.put(node, process);
            mounts.put(node, Path.of("/proc", Long.toString(process.pid()), "root" + directory));
        }
        return Optional.ofNullable(mounts.get(node));
    }

    @Override
    public boolean hasMounts() {
        return treeProgram.isPresent() && Mounts.possible();
    }

    @Override
    public List<Path> trees() throws StartException {
        List<Path> all = new ArrayList<>();
        for (int node : nodes) {
            mount(node).ifPresent(all::add);
        }
        return all;
    }

    /** Creates a new directory for each repetition. */
    private static Path newDirectory(Path parent) throws StartException {
        try {
            return Files.createTempDirectory(Files.createDirectories(parent), "n");
        } catch (IOException e) {
            throw StartException.environment(parent + ": " + IoErrors.describe(e));
        }
    }

    private Process startTree(int node, List<String> argv) throws StartException {
        Process process = children.start(builder(node, argv).redirectErrorStream(true));
        try {
            awaitLine(process.inputReader(), "ready");
            return process;
        } catch (IOException e) {
            throw StartException.environment("cpg_tree of node " + node + ": " + IoErrors.describe(e));
        }
    }

    @Override
    public String ring() throws StartException {
        return ring(run(1, "corosync-quorumtool", "-s").text());
    }

    /** Parses the output of {@code corosync-quorumtool -s}. */
    static String ring(String text) throws StartException {
        Matcher matcher = Pattern.compile("(?m)^Ring ID:\\s+(\\S+)$").matcher(text);
        if (!matcher.find()) {
            throw StartException.environment("corosync-quorumtool: " + text.strip());
        }
        return matcher.group(1);
    }

    private List<String> load(String mode, String group, int sizeBytes) {
        return new ArrayList<>(List.of(
                program.toString(),
                mode,
                "-g",
                group,
                "-m",
                Integer.toString(nodes.size()),
                "-s",
                Integer.toString(sizeBytes)));
    }

    private static KeyValues checked(int node, ChildProcesses.Output reply) throws StartException {
        if (reply.exitCode() != 0) {
            throw StartException.environment("cpg_bench of node " + node + " exited with code " + reply.exitCode()
                    + ": " + reply.text().strip());
        }
        return KeyValues.parse(reply.text());
    }

    private synchronized String group() {
        return "bench" + ++groups;
    }

    @Override
    public List<Memory> memory() throws StartException {
        List<Memory> all = new ArrayList<>();
        for (int node : running.keySet()) {
            Memory daemon = Memory.of(process(node));
            Process tree = trees.get(node);
            all.add(tree == null ? daemon : daemon.plus(Memory.of(tree)));
        }
        return all;
    }

    @Override
    public Duration cpu() throws StartException {
        return ChildProcesses.cpu(running.values()).plus(ChildProcesses.cpu(trees.values()));
    }

    @Override
    public long diskBytes(int node) throws StartException {
        Process tree = trees.get(node);
        return DiskWrites.of(process(node)) + (tree == null ? 0 : DiskWrites.of(tree));
    }

    /** Observes the failure from a client on node 1 that shares a group with a client on the killed node. */
    @Override
    public double kill(int node) throws StartException, InterruptedException {
        var argv = List.of(program.toString(), "watch", "-g", group());
        Process victims = children.start(
                builder(node, argv).redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD));
        Process watcher = children.start(builder(1, argv).redirectErrorStream(true));
        try (BufferedReader lines = watcher.inputReader()) {
            awaitLine(lines, "members=2");
            long killedNanos = System.nanoTime();
            process(node).destroyForcibly();
            awaitLine(lines, "members=1");
            long seenNanos = System.nanoTime();
            running.remove(node);
            return (seenNanos - killedNanos) / 1e9;
        } catch (IOException e) {
            throw StartException.environment("cpg_bench watch: " + IoErrors.describe(e));
        } finally {
            ChildProcesses.stop(List.of(watcher, victims));
        }
    }

    private static void awaitLine(BufferedReader lines, String word) throws IOException {
        String last = "";
        for (String line = lines.readLine(); line != null; line = lines.readLine()) {
            if (List.of(line.split(" ")).contains(word)) {
                return;
            }
            last = ": " + line;
        }
        throw new IOException("the process exited before it printed " + word + last);
    }

    @Override
    public void stop() throws InterruptedException {
        ChildProcesses.stop(trees.values());
        trees.clear();
        mounts.clear();
        ChildProcesses.stop(running.values());
        running.clear();
    }

    private ChildProcesses.Output run(int node, String... argv) throws StartException {
        return run(node, COMMAND_SECONDS, argv);
    }

    private ChildProcesses.Output run(int node, int seconds, String... argv) throws StartException {
        return children.run(inside(node, List.of(argv)), seconds);
    }

    private ProcessBuilder builder(int node, List<String> argv) {
        return ChildProcesses.builder(inside(node, argv));
    }

    private List<String> inside(int node, List<String> argv) {
        var all = new ArrayList<>(namespaces.argv("exec", Integer.toString(node)));
        all.addAll(argv);
        return all;
    }

    private Process process(int node) throws StartException {
        return Optional.ofNullable(running.get(node))
                .orElseThrow(() -> StartException.environment("corosync of node " + node + " is not running"));
    }
}

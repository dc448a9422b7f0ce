package org.quorate.tools.demo;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.NodeEntry;
import org.quorate.config.Problem;
import org.quorate.input.IoErrors;
import org.quorate.launcher.Mounts;
import org.quorate.launcher.StartException;
import org.quorate.tools.JsonOutput;

/**
 * The directories and processes of a demo.
 *
 * @param net a description of the addresses
 * @param fresh whether this start created the configuration
 */
record DemoCluster(Path directory, List<DemoNode> nodes, String net, boolean fresh) {
    /** Longer than a node needs to stop its services and exit. */
    private static final int STOP_SECONDS = 110;

    /** Loads the demo in the directory, or creates it. */
    static DemoCluster prepare(DemoOptions options) throws StartException {
        Path directory = options.directory();
        for (DemoNode node : found(directory).nodes()) {
            if (node.process().isPresent()) {
                throw StartException.environment(
                        "a demo is already running in " + directory + " (" + node.name() + " is process "
                                + node.process().get().pid() + "); stop it with 'quorate demo --stop --dir " + directory
                                + "', or choose another --dir");
            }
        }
        var cluster = Files.exists(new DemoNode(directory, 1).config()) ? reuse(options) : create(options);
        for (var node : cluster.nodes()) {
            writeSettings(node, options.guests());
        }
        return cluster;
    }

    /** Keeps the demo away from this machine's DNS servers and {@code /var/lib/vz}. Existing settings are left alone. */
    private static void writeSettings(DemoNode node, boolean guests) throws StartException {
        var settings = node.config().resolveSibling("quorate.json");
        var resolver = settings.resolveSibling("resolv.conf").toAbsolutePath().toString();
        try {
            if (!Files.exists(settings)) {
                Files.writeString(
                        settings,
                        JsonOutput.object(json -> {
                                    json.writeStartObject("org.quorate.rest.host")
                                            .write("resolv.conf", resolver)
                                            .writeEnd();
                                    json.writeStartObject("org.quorate.storage")
                                            .write("local.path", "storage")
                                            .writeEnd();
                                    if (guests) {
                                        json.writeStartObject("org.quorate.fence.exec")
                                                .write(
                                                        "folder",
                                                        node.directory()
                                                                .resolve("agents")
                                                                .toString())
                                                .writeEnd();
                                        json.writeStartObject("org.quorate.ha")
                                                .write("fence.delay.seconds", GuestTour.FENCE_DELAY_SECONDS)
                                                .writeEnd();
                                    }
                                })
                                + "\n");
            }
        } catch (IOException e) {
            throw StartException.environment(
                    settings + " cannot be written (" + IoErrors.describe(e) + "); choose another --dir");
        }
    }

    /** Finds the existing nodes. */
    static DemoCluster found(Path directory) {
        int count = 0;
        while (Files.isDirectory(new DemoNode(directory, count + 1).home())) {
            count++;
        }
        return new DemoCluster(directory, nodes(directory, count), "", false);
    }

    private static DemoCluster create(DemoOptions options) throws StartException {
        int count = options.nodes().orElse(DemoOptions.DEFAULT_NODES);
        DemoNet net = DemoNet.free(count, RandomGenerator.getDefault());
        var cluster = new DemoCluster(
                options.directory(),
                nodes(options.directory(), count),
                net.address(1) + " to " + net.address(count) + ", UDP port " + DemoNet.PORT,
                true);
        String text = DemoConfig.text(count, options.transport(), net);
        try {
            Files.createDirectories(options.directory());
            Files.writeString(cluster.config(), text);
            for (DemoNode node : cluster.nodes()) {
                Files.createDirectories(node.config().getParent());
                Files.writeString(node.config(), text);
            }
        } catch (IOException e) {
            throw StartException.environment(
                    options.directory() + " cannot be written (" + IoErrors.describe(e) + "); choose another --dir");
        }
        return cluster;
    }

    /** Reuses the existing configuration and data. */
    private static DemoCluster reuse(DemoOptions options) throws StartException {
        ClusterConfig config;
        try {
            config = ClusterConfig.load(new DemoNode(options.directory(), 1).config());
        } catch (ConfigurationException e) {
            throw new StartException(
                    StartException.CONFIGURATION,
                    e.problems().stream().map(Problem::toString).toList());
        }
        int count = config.nodes().size();
        if (options.nodes().isPresent() && options.nodes().getAsInt() != count) {
            throw StartException.usage("the demo in " + options.directory() + " has " + count
                    + " nodes; omit --nodes, or choose another --dir");
        }
        List<String> addresses = config.nodes().stream()
                .map(NodeEntry::ringAddresses)
                .map(rings -> String.join(" ", rings.values()))
                .toList();
        return new DemoCluster(
                options.directory(), nodes(options.directory(), count), String.join(", ", addresses), false);
    }

    private static List<DemoNode> nodes(Path directory, int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(number -> new DemoNode(directory, number))
                .toList();
    }

    Path config() {
        return directory.resolve("corosync.conf");
    }

    /** Stops all nodes and their guests, removes stale mounts and returns any problems. */
    List<String> stop() throws InterruptedException {
        var running = new ArrayList<ProcessHandle>();
        nodes.forEach(node -> node.process().ifPresent(running::add));
        running.forEach(ProcessHandle::destroy);
        var ended = CompletableFuture.allOf(
                running.stream().map(ProcessHandle::onExit).toArray(CompletableFuture[]::new));
        var problems = new ArrayList<String>();
        try {
            ended.get(STOP_SECONDS, TimeUnit.SECONDS);
        } catch (TimeoutException | ExecutionException _) {
            running.stream().filter(ProcessHandle::isAlive).forEach(process -> {
                problems.add("process " + process.pid() + " did not exit within " + STOP_SECONDS + " s and was killed");
                process.destroyForcibly();
            });
        }
        for (DemoNode node : nodes) {
            problems.addAll(DemoGuests.stop(node));
            if (!Mounts.unmount(node.mount())) {
                problems.add(node.mount() + " is still mounted; try 'umount -l " + node.mount() + "'");
            }
        }
        return problems;
    }
}

package org.quorate.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;

/** The directory, the nodes and the plugins of a test cluster, from its start to its end. */
final class RunningCluster {
    static final String USER = "root@pam";

    private final ClusterOptions options;
    private final Processes processes = Processes.ofDistribution();
    private final Map<String, PluginJar> plugins = new LinkedHashMap<>();
    private final List<ClusterNode> nodes = new ArrayList<>();
    private final String password = UUID.randomUUID().toString();
    private final Path directory;

    /** Checks the distribution and the plugins, and creates the directory. */
    RunningCluster(ClusterOptions options) throws IOException {
        this.options = options;
        for (var source : options.plugins()) {
            var plugin = PluginJar.read(source);
            if (plugins.put(plugin.name(), plugin) != null) {
                throw new IllegalArgumentException(source + ": " + plugin.name()
                        + " is listed twice; use deploy() to replace a plugin during a test");
            }
        }
        this.directory = Files.createTempDirectory("quorate-test-");
    }

    void start() throws IOException, InterruptedException {
        var addresses = ClusterFiles.freeAddresses(options.nodes());
        for (var address : addresses) {
            var node = new ClusterNode(this, nodes.size() + 1, address, directory);
            nodes.add(node);
            write(node.home().resolve("etc/corosync.conf"), ClusterFiles.configuration(addresses, options.transport()));
            for (var file : options.files().entrySet()) {
                write(node.home().resolve(file.getKey()), file.getValue());
            }
            for (var plugin : plugins.values()) {
                plugin.copyTo(node.home());
            }
            node.launch();
        }
        for (var node : nodes) {
            awaitPlugins(node);
        }
        awaitQuorum();
        if (options.rest()) {
            var first = nodes.getFirst();
            first.await("the password of " + USER + " is set", () -> {
                var result = first.tryShell("pveum:passwd " + USER, password + "\n");
                assertThat(result.exitCode()).as(result.errors()).isZero();
            });
            for (var node : nodes) {
                node.rest();
            }
        }
    }

    private static void write(Path file, String content) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, content);
    }

    void deploy(Path source) throws IOException, InterruptedException {
        var plugin = PluginJar.read(source);
        var before = plugins.get(plugin.name());
        if (before != null && before.version().equals(plugin.version())) {
            throw new IllegalArgumentException(source + ": " + plugin + " is already deployed; change its version");
        }
        plugins.put(plugin.name(), plugin);
        for (var node : nodes) {
            plugin.copyTo(node.home());
        }
        for (var node : running()) {
            awaitActive(node, List.of(plugin));
        }
    }

    void awaitPlugins(ClusterNode node) throws InterruptedException {
        awaitActive(node, List.copyOf(plugins.values()));
    }

    private static void awaitActive(ClusterNode node, List<PluginJar> expected) throws InterruptedException {
        node.await(node + " has started" + (expected.isEmpty() ? "" : " " + expected), () -> {
            var bundles = node.shell("bundle:list");
            for (var plugin : expected) {
                if (!plugin.isActiveIn(bundles)) {
                    throw new AssertionError(
                            plugin + " is not active; see the node's log. A plugin with REST routes needs withRest()");
                }
            }
        });
    }

    void awaitQuorum() throws InterruptedException {
        var running = running();
        if (running.isEmpty()) {
            throw new IllegalStateException("no node is running; start one first");
        }
        var members = running.stream().map(node -> Integer.toString(node.id())).collect(Collectors.joining(","));
        for (var node : running) {
            node.await(
                    node + " is quorate and synchronized with the members " + members,
                    () -> assertThat(node.shell("node:state").lines())
                            .contains("members=" + members, "quorate=yes", "tree=synced"));
        }
    }

    private List<ClusterNode> running() {
        return nodes.stream().filter(ClusterNode::isRunning).toList();
    }

    String report() {
        return nodes.stream().map(ClusterNode::report).collect(Collectors.joining());
    }

    void stop(boolean keepFiles) throws IOException {
        nodes.forEach(ClusterNode::destroy);
        if (!keepFiles) {
            ClusterFiles.delete(directory);
        }
    }

    List<ClusterNode> nodes() {
        return List.copyOf(nodes);
    }

    ClusterOptions options() {
        return options;
    }

    Processes processes() {
        return processes;
    }

    Path directory() {
        return directory;
    }

    String password() {
        return password;
    }
}

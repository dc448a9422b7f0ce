package org.quorate.integration.nodes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ExtensionContext.StoreScope;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;
import org.quorate.integration.corosync.Command;

/**
 * Three nodes with the default features and mounts, which the classes of one JVM use in turn. A test may stop nodes, change files, deploy
 * plugins and run guests, whose local disks are below {@code disks} in each home. The next user gets the cluster with all that undone. History,
 * events and the nodes' {@code state} remain, so each class needs guest IDs of its own.
 *
 * <p>A test fails if a node has exited that it did not stop. The cluster is replaced after a failed test, whose homes are kept, and when its
 * configuration has changed.
 */
final class SharedCluster implements AutoCloseable {
    private static final List<Integer> NODES = List.of(1, 2, 3);

    /** What a new cluster looks like. */
    private record Pristine(String version, String plugins, Map<Path, String> configuration, Set<Path> files) {}

    private @Nullable TestCluster cluster;
    private @Nullable Pristine pristine;
    private boolean failed;

    /** Returns the cluster in its pristine state. A cluster that does not recover fails the caller, because that may be a fault of the product. */
    TestCluster acquire() throws IOException, InterruptedException {
        if (cluster != null
                && pristine != null
                && !failed
                && configuration(cluster).equals(pristine.configuration())) {
            reset(cluster, pristine);
            return cluster;
        }
        close();
        var directory = Files.createTempDirectory("shared");
        for (int node : NODES) {
            var etc = Files.createDirectories(directory.resolve("n" + node + "/etc"));
            Files.writeString(etc.resolve("quorate.json"), "{\"org.quorate.storage\": {\"local.root\": \"disks\"}}");
        }
        var started = TestCluster.start(directory);
        cluster = started;
        pristine = new Pristine(
                succeed(started, 1, "tree:put shared-cluster pristine; (tree:status) version")
                        .lines()
                        .toList()
                        .getLast(),
                succeed(started, 1, "plugin:list"),
                configuration(started),
                files(started));
        return started;
    }

    /** Makes the next user start a new cluster. */
    void markFailed() {
        failed = true;
    }

    /** Fails if a node has exited by itself, which the next reset would hide. */
    void checkNodes() throws IOException {
        for (int node : NODES) {
            if (cluster != null && !failed && cluster.hasExitedUnexpectedly(node)) {
                markFailed();
                throw new AssertionError("n" + node + " has exited unexpectedly; see its logs");
            }
        }
    }

    private static void reset(TestCluster cluster, Pristine pristine) throws IOException, InterruptedException {
        for (var file : files(cluster)) {
            if (!pristine.files().contains(file)) {
                Files.deleteIfExists(file);
            }
        }
        for (int node : NODES) {
            if (!cluster.isRunning(node)) {
                cluster.restart(node);
            }
        }
        for (int node : NODES) {
            cluster.awaitVotes(node, NODES.size());
            Await.match("(?=.*tree=synced)(?=.*mounted=yes)", () -> succeed(cluster, node, "node:state"));
            Await.until(
                    "n" + node + " has no plugins",
                    () -> succeed(cluster, node, "plugin:list").equals(pristine.plugins()));
        }
        // HA must let go of its guests before they are killed, or it would restart them.
        Files.deleteIfExists(cluster.file(1, "ha/resources.cfg"));
        Await.match("No services", () -> succeed(cluster, 1, "ha:status"));
        cluster.killGuests();
        // A rollback leaves guests in place. It asks to be repeated if a node that has just started writes its own
        // files meanwhile.
        for (var name : cluster.tree(1).keySet()) {
            if (name.matches("nodes/n./(qemu-server|lxc)/.*\\.conf")) {
                Files.delete(cluster.file(1, name));
            }
        }
        Await.until(
                "the files are rolled back",
                () -> !succeed(cluster, 1, "tree:rollback " + pristine.version())
                        .isEmpty());
        for (int node : NODES) {
            Command.of("rm", "-rf", cluster.home(node) + "/disks").output();
            succeed(cluster, node, "tree:sync");
        }
        cluster.skipLogs();
    }

    private static Map<Path, String> configuration(TestCluster cluster) throws IOException {
        var contents = new TreeMap<Path, String>();
        for (int node : NODES) {
            for (var file : regularFiles(cluster.home(node).resolve("etc"))) {
                contents.put(file, Files.readString(file));
            }
        }
        return contents;
    }

    /** Returns the deployed plugins, and the files that they have written into the homes. */
    private static Set<Path> files(TestCluster cluster) throws IOException {
        var files = new HashSet<Path>();
        for (int node : NODES) {
            files.addAll(regularFiles(cluster.home(node)));
            files.addAll(regularFiles(cluster.home(node).resolve("deploy")));
        }
        return files;
    }

    private static List<Path> regularFiles(Path directory) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(Files::isRegularFile).toList();
        }
    }

    private static String succeed(TestCluster cluster, int node, String command)
            throws IOException, InterruptedException {
        var result = cluster.shell(node, command);
        if (result.exitCode() != 0) {
            throw new IOException(command + " on n" + node + ": " + result);
        }
        return result.output().strip();
    }

    @Override
    public void close() throws IOException {
        var closed = cluster;
        boolean keep = failed;
        cluster = null;
        failed = false;
        if (closed != null) {
            closed.close();
            if (keep) {
                System.err.println("The homes of the failed cluster are in " + closed.directory());
            } else {
                Command.of("rm", "-rf", closed.directory().toString()).output();
            }
        }
    }

    /** Implements {@link SharesCluster}. */
    static final class Resolver implements ExecutionCondition, ParameterResolver, AfterEachCallback, AfterAllCallback {
        /** A method without the parameter has its cluster from {@code @BeforeAll}, and would destroy the evidence of a failure. */
        @Override
        public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
            boolean keepsCluster = context.getTestMethod()
                    .filter(method -> !List.of(method.getParameterTypes()).contains(TestCluster.class))
                    .isPresent();
            return keepsCluster && shared(context).failed
                    ? ConditionEvaluationResult.disabled("an earlier test has failed on this cluster")
                    : ConditionEvaluationResult.enabled(null);
        }

        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == TestCluster.class;
        }

        @Override
        public TestCluster resolveParameter(ParameterContext parameter, ExtensionContext context) {
            try {
                return shared(context).acquire();
            } catch (IOException | InterruptedException e) {
                throw new ParameterResolutionException("the shared cluster is not usable", e);
            }
        }

        @Override
        public void afterEach(ExtensionContext context) throws IOException {
            afterAll(context);
        }

        @Override
        public void afterAll(ExtensionContext context) throws IOException {
            if (context.getExecutionException().isPresent()) {
                shared(context).markFailed();
            }
            shared(context).checkNodes();
        }

        private static SharedCluster shared(ExtensionContext context) {
            return context.getStore(StoreScope.LAUNCHER_SESSION, Namespace.GLOBAL)
                    .getOrComputeIfAbsent(SharedCluster.class, _ -> new SharedCluster(), SharedCluster.class);
        }
    }
}

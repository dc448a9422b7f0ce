package org.quorate.plugin.kit;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/**
 * Runs a cluster of one to three node processes on private loopback addresses, without root and without a mount.
 *
 * {@snippet :
 * @RegisterExtension
 * static final ClusterExtension CLUSTER = ClusterExtension.ofNodes(1).withPlugin(Path.of("target/classes"));
 * }
 *
 * <p>In a static field, all tests of the class share the cluster. In an instance field, each test gets a new one. A
 * test begins when all nodes are quorate and all plugins are active. The processes are always stopped. After a failure,
 * the end of each log is attached to the exception, and the home directories are kept.
 *
 * <p>The {@code with} methods return a new extension. Tests that share a cluster must not run in parallel.
 */
public final class ClusterExtension
        implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
    /** The system property that names the directory of the distribution, which contains {@code bin/quorate}. */
    public static final String DISTRIBUTION = "quorate.distribution";

    private static final int MAX_NODES = 3;

    private final ClusterOptions options;
    private @Nullable RunningCluster cluster;

    /** The id of the class or test that started the cluster, and whose end stops it. */
    private String owner = "";

    private boolean failed;

    /** Carries the logs as a suppressed exception, which build tools and IDEs print with the failure. */
    private static final class NodeLogs extends Exception {
        private static final long serialVersionUID = 1;

        NodeLogs(String text) {
            super(text, null, false, false);
        }
    }

    private ClusterExtension(ClusterOptions options) {
        this.options = options;
    }

    /** Describes a cluster of 1, 2 or 3 nodes. Two nodes use {@code two_node}. */
    public static ClusterExtension ofNodes(int count) {
        if (count < 1 || count > MAX_NODES) {
            throw new IllegalArgumentException("a test cluster has 1 to " + MAX_NODES + " nodes, not " + count);
        }
        return new ClusterExtension(new ClusterOptions(count, false, "udpu", List.of(), Map.of()));
    }

    /**
     * Adds a bundle that every node deploys at its start.
     *
     * @param plugin a JAR file, or a directory such as {@code target/classes} with the manifest that bnd generated
     */
    public ClusterExtension withPlugin(Path plugin) {
        var plugins = new ArrayList<>(options.plugins());
        plugins.add(plugin);
        return new ClusterExtension(
                new ClusterOptions(options.nodes(), options.rest(), options.transport(), plugins, options.files()));
    }

    /** Enables the REST API; see {@link ClusterNode#rest}. */
    public ClusterExtension withRest() {
        return new ClusterExtension(
                new ClusterOptions(options.nodes(), true, options.transport(), options.plugins(), options.files()));
    }

    /** Sets {@code totem.transport}. The default is {@code udpu}. */
    public ClusterExtension withTransport(String name) {
        return new ClusterExtension(
                new ClusterOptions(options.nodes(), options.rest(), name, options.plugins(), options.files()));
    }

    /**
     * Adds a file to each home directory before the start, for example with bundle settings.
     *
     * @param path relative to the home directory
     */
    public ClusterExtension withFile(String path, String content) {
        var file = Path.of(path).normalize();
        if (file.isAbsolute() || file.startsWith("..") || file.toString().isEmpty()) {
            throw new IllegalArgumentException(
                    "'" + path + "' is not a file in the home directory; use a relative path");
        }
        var files = new HashMap<>(options.files());
        files.put(file, content);
        return new ClusterExtension(
                new ClusterOptions(options.nodes(), options.rest(), options.transport(), options.plugins(), files));
    }

    /** Returns the node with this id, starting at 1. */
    public ClusterNode node(int id) {
        if (id < 1 || id > options.nodes()) {
            throw new IllegalArgumentException("there is no node " + id + "; the ids are 1 to " + options.nodes());
        }
        return nodes().get(id - 1);
    }

    /** Returns all nodes, including stopped ones. */
    public List<ClusterNode> nodes() {
        return running().nodes();
    }

    /** Deploys a bundle, or a newer version of one, on all nodes, and waits until it is active on the running ones. */
    public void deploy(Path plugin) throws IOException, InterruptedException {
        running().deploy(plugin);
    }

    /** Waits until exactly the running nodes are members, and each is quorate and has synchronized its file system. */
    public void awaitQuorum() throws InterruptedException {
        running().awaitQuorum();
    }

    private RunningCluster running() {
        if (cluster == null) {
            throw new IllegalStateException("the cluster is not running; annotate its field with @RegisterExtension");
        }
        return cluster;
    }

    @Override
    public void beforeAll(ExtensionContext context) throws IOException, InterruptedException {
        start(context);
    }

    @Override
    public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
        start(context);
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException {
        finish(context);
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        finish(context);
    }

    /** JUnit calls the matching "after" method even if this one fails. */
    private void start(ExtensionContext context) throws IOException, InterruptedException {
        if (cluster == null) {
            owner = context.getUniqueId();
            failed = false;
            cluster = new RunningCluster(options);
            cluster.start();
        }
    }

    private void finish(ExtensionContext context) throws IOException {
        var current = cluster;
        if (current == null) {
            return;
        }
        try {
            var failure = context.getExecutionException().filter(e -> !(e instanceof TestAbortedException));
            if (failure.isPresent()) {
                failed = true;
                failure.get()
                        .addSuppressed(new NodeLogs("the nodes are kept in " + current.directory() + current.report()));
            }
        } finally {
            if (owner.equals(context.getUniqueId())) {
                cluster = null;
                current.stop(failed);
            }
        }
    }
}

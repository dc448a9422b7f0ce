package org.quorate.config.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.Problem;
import org.quorate.ring.ClusterReload;
import org.quorate.status.ClusterLog;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeEntry;
import org.quorate.tree.TreeError;
import org.quorate.tree.TreeException;
import org.quorate.tree.TreeStatus;
import org.quorate.tree.TreeWatch;

class ReplicatedConfigurationTest {
    private static final Duration DEADLINE = Duration.ofSeconds(30);
    private static final long INODE = 77;

    private final OwnWrites ownWrites = new OwnWrites();
    private volatile Runnable onChange = () -> {};
    private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();
    private final Logger logger = Logger.getLogger(ReplicatedConfiguration.class.getName());
    private final Handler handler = new Handler() {
        @Override
        public void publish(LogRecord entry) {
            heard.add("log " + entry.getMessage());
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    };

    private final BlockingQueue<Runnable> delayed = new LinkedBlockingQueue<>();

    /** Holds delayed tasks back until {@link #letTimePass}. */
    private final ScheduledThreadPoolExecutor worker = new ScheduledThreadPoolExecutor(1) {
        @Override
        public ScheduledFuture<?> schedule(Runnable task, long delay, TimeUnit unit) {
            return super.schedule(delay == 0 ? task : () -> delayed.add(task), 0, unit);
        }
    };

    private volatile @Nullable String file;
    private volatile String inUse = text(2);

    @BeforeEach
    void listen() {
        logger.addHandler(handler);
        logger.setUseParentHandlers(false);
    }

    @AfterEach
    void stopListening() {
        logger.removeHandler(handler);
        logger.setUseParentHandlers(true);
    }

    @Test
    void whatIsThereAtTheStartIsUsedAndWhatComesLater() throws Exception {
        file = text(3);
        var component = component();
        assertThat(next()).isEqualTo("used " + text(3));
        file = text(4);
        onChange.run();
        assertThat(next()).isEqualTo("used " + text(4));
        file = text(5);
        onChange.run();
        assertThat(next()).isEqualTo("used " + text(5));
        file = text(6);
        onChange.run();
        onChange.run();
        assertThat(next()).isEqualTo("used " + text(6));
        component.close();
        assertThat(heard).isEmpty();
    }

    @Test
    void aNodeThatWasRemovedWhileItWasOffDoesNotGoOn() throws Exception {
        file = text(3).replace("127.0.0.1", "127.0.0.2");
        var component = component();
        assertThat(next())
                .startsWith(
                        "fatal node 127.0.0.1 was removed from the cluster: corosync.conf in the cluster file system has");
        component.close();
    }

    @Test
    void aRunningNodeStopsAfterAFileWithoutItArrives() throws Exception {
        var component = runningWithSecondNode();
        show(withoutThisNode(3));
        assertThat(heard).as("the node first confirms the write").isEmpty();
        letTimePass();
        assertThat(heard).singleElement().asString().startsWith("fatal node 127.0.0.1 was removed from the cluster");
        component.close();
    }

    @Test
    void aNodeThatIsAddedAgainInTimeKeepsRunning() throws Exception {
        var component = runningWithSecondNode();
        show(withoutThisNode(3));
        inUse = text(4);
        letTimePass();
        assertThat(heard).isEmpty();
        component.close();
    }

    @Test
    void aLeavingNodeIsNotStoppedByItsOwnFile() throws Exception {
        var component = runningWithSecondNode();
        ownWrites.expectRemoval(withoutThisNode(3));
        show(withoutThisNode(3));
        letTimePass();
        assertThat(heard).isEmpty();
        component.close();
    }

    @Test
    void anOwnFileIsActivatedOnlyAfterItsWriteIsAcknowledged() throws Exception {
        var component = component();
        show(text(2));
        var activator = worker.submit(Thread::currentThread).get();
        var slowDisk = proxy(ClusterTree.class, (_, _, _) -> {
            file = text(3);
            onChange.run();
            while (!worker.getQueue().isEmpty() || activator.getState() != Thread.State.WAITING) {
                Thread.onSpinWait();
            }
            heard.add("acknowledged");
            return CompletableFuture.completedFuture(1L);
        });
        ownWrites.write(slowDisk, text(3));
        assertThat(List.of(next(), next())).containsExactly("acknowledged", "used " + text(3));
        component.close();
    }

    @Test
    void anOlderFileIsReportedOnlyIfItStays() throws Exception {
        var component = component();
        show(text(1));
        show(text(2));
        letTimePass();
        assertThat(heard).isEmpty();
        show(text(1));
        letTimePass();
        assertThat(heard).singleElement().asString().contains("its config_version is not higher");
        component.close();
    }

    @Test
    void anIgnoredEditIsReportedToAllNodes() throws Exception {
        var component = component();
        component.bindLog(proxy(ClusterLog.class, (_, _, arguments) -> heard.add("all " + arguments[3])));

        show(text(1));
        letTimePass();

        assertThat(heard).anyMatch(line -> line.matches("all .*ignored, because this node has config_version 2.*"));
        component.close();
    }

    private ReplicatedConfiguration runningWithSecondNode() throws Exception {
        inUse = text(2).replace("  }\n}", "  }\n  node {\n    ring0_addr: 127.0.0.2\n    nodeid: 2\n  }\n}");
        var component = component();
        show(text(2));
        heard.clear();
        return component;
    }

    private static String withoutThisNode(int version) {
        return text(version).replace("127.0.0.1", "127.0.0.2").replace("nodeid: 1", "nodeid: 2");
    }

    /** Returns when the component has handled the file. */
    private void show(String text) throws Exception {
        file = text;
        onChange.run();
        worker.submit(() -> {}).get();
    }

    private void letTimePass() throws Exception {
        worker.submit(() -> {}).get();
        for (var task = delayed.poll(); task != null; task = delayed.poll()) {
            worker.submit(task).get();
        }
    }

    @Test
    void aVersionThatIsNotHigherIsToldOnce() throws Exception {
        file = text(2) + "# other\n";
        var component = component();
        assertThat(next()).startsWith("log {0}: ignored, because its config_version is not higher");
        onChange.run();
        onChange.run();
        file = text(3);
        onChange.run();
        assertThat(next()).isEqualTo("used " + text(3));
        component.close();
    }

    @Test
    void theFileThatIsInUseIsNotWorthALine() throws Exception {
        file = text(2);
        var component = component();
        onChange.run();
        file = null;
        onChange.run();
        file = text(3);
        onChange.run();
        assertThat(next()).isEqualTo("used " + text(3));
        component.close();
    }

    @Test
    void aBadFileIsToldWithAllItsProblems() throws Exception {
        file = "bad";
        var component = component();
        assertThat(next()).isEqualTo("log corosync.conf in the cluster file system:1: k: found \"bad\", must be good");
        assertThat(next()).isEqualTo("log {0}: ignored; the previous configuration stays active");
        component.close();
    }

    @Test
    void allNodesAreToldWhatThisOneMakesOfIt() throws Exception {
        file = text(3);
        var component = component();
        assertThat(next()).isEqualTo("used " + text(3));
        component.bindLog(proxy(ClusterLog.class, (_, _, arguments) -> heard.add("all " + arguments[3])));
        assertThat(next()).as("also of what was used before there was a log").endsWith("is used");
        file = "bad";
        onChange.run();
        assertThat(List.of(next(), next(), next()).toString())
                .contains("all not used, version 2 stays: corosync.conf in the cluster file system:1: k");
        file = text(4);
        onChange.run();
        assertThat(next()).isEqualTo("used " + text(4));
        assertThat(next())
                .startsWith("all corosync.conf in the cluster file system: version ")
                .endsWith(" is used");
        component.close();
    }

    private String next() throws InterruptedException {
        return String.valueOf(heard.poll(DEADLINE.toSeconds(), TimeUnit.SECONDS));
    }

    private static String text(int version) {
        return "totem {\n  version: 2\n  config_version: " + version
                + "\n}\nnodelist {\n  node {\n    ring0_addr: 127.0.0.1\n    nodeid: 1\n  }\n}\n";
    }

    private ReplicatedConfiguration component() {
        return new ReplicatedConfiguration(
                proxy(
                        ClusterTree.class,
                        (_, method, arguments) -> method.getName().equals("watch")
                                ? watch((String) arguments[0], (Runnable) arguments[1])
                                : ofTree(method.getName())),
                proxy(ActiveConfiguration.class, (_, method, arguments) -> switch (method.getName()) {
                    case "cluster" -> ClusterConfig.parse(inUse, "in use");
                    case "members" ->
                        new ClusterMembers(
                                1, List.of(new ClusterMembers.ResolvedNode(1, "127.0.0.1", 1, new TreeMap<>())));
                    case "replace" -> replace((String) arguments[0], (String) arguments[1]);
                    default -> throw new UnsupportedOperationException(method.getName());
                }),
                (message, _) -> heard.add("fatal " + message),
                proxy(ClusterReload.class, (_, _, _) -> false),
                ownWrites,
                worker);
    }

    private TreeWatch watch(String path, Runnable callback) {
        assertThat(path).isEqualTo("corosync.conf");
        onChange = callback;
        return () -> onChange = () -> {};
    }

    private Object ofTree(String method) throws TreeException {
        var content = file;
        if (content == null) {
            throw new TreeException(TreeError.ENOENT, "corosync.conf");
        }
        return switch (method) {
            case "entry" -> new TreeEntry(INODE, 0, "corosync.conf", TreeEntry.Kind.FILE, 0, 0, 0, 0);
            case "status" -> new TreeStatus(1, 1, 1, 1, 1, true, "synced", List.of(1), "");
            case "writer" -> OptionalInt.of(2);
            case "content" -> content.getBytes(StandardCharsets.UTF_8);
            default -> throw new UnsupportedOperationException(method);
        };
    }

    private boolean replace(String text, String name) throws ConfigurationException {
        if (text.equals("bad")) {
            throw new ConfigurationException(List.of(new Problem(name, 1, "k", "bad", "must be good", "")));
        }
        if (text.startsWith(text(2)) || text.equals(text(1))) {
            return false;
        }
        heard.add("used " + text);
        return true;
    }

    private static <T> T proxy(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }
}

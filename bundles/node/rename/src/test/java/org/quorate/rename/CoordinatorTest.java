package org.quorate.rename;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterMembers;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.LocalAddresses;
import org.quorate.config.NodelistEdit;
import org.quorate.config.SharedConfiguration;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.rename.files.ConfigurationFiles;
import org.quorate.spi.rename.NodeRename;
import org.quorate.support.Renaming;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.FileEdit;
import org.quorate.tree.TreeException;

class CoordinatorTest {
    private static final NodeRename NAMES = new NodeRename("n2", "alpha");
    static final String CONFIGURATION = """
            totem {
              version: 2
              cluster_name: test
              config_version: 1
            }
            nodelist {
              node {
                name: n1
                nodeid: 1
                ring0_addr: 127.0.0.1
              }
              node {
                name: n2
                nodeid: 2
                ring0_addr: n2
              }
            }
            """;

    @TempDir
    Path directory;

    private MemoryTree tree = prepared();
    private List<String> waiting = List.of();
    private List<Integer> members = List.of(1, 2);
    private long nanos;

    private static final class Crash extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private static MemoryTree prepared() {
        var tree = new MemoryTree() {
            /** Omits the lock, which would never expire here after a crash. */
            @Override
            public <E extends Exception> boolean update(String path, FileEdit<E> edit)
                    throws E, TreeException, InterruptedException {
                ClusterTree.await(put(path, edit.apply(content(path))));
                return true;
            }
        };
        tree.texts()
                .putAll(Map.of(
                        "corosync.conf", CONFIGURATION,
                        "storage.cfg", "dir: a\n\tnodes n1,n2\n",
                        "ha/rules.cfg", "node-affinity: r\n\tnodes n2:1\n",
                        "nodes/n2/qemu-server/100.conf", "name: n2\n",
                        "nodes/n2/lxc/101.conf", "memory: 16\n",
                        "nodes/n2/host.fw", "[RULES]\n",
                        "nodes/n2/priv/quorate/config/a.json", "{}",
                        "nodes/n2/ssh_known_hosts", "n2 ssh-rsa AAAA\n",
                        "nodes/n2/pve-ssl.pem", "old"));
        tree.files().put(Renaming.PREPARED, new RenameRecord(2, NAMES, true, false).bytes());
        return tree;
    }

    private ClusterConfig config() {
        try {
            return ClusterConfig.parse(tree.text("corosync.conf"), "corosync.conf");
        } catch (ConfigurationException e) {
            throw new AssertionError(e);
        }
    }

    private ClusterState state() {
        try {
            var nodes = ClusterMembers.resolve(
                    config(),
                    Optional.of("n1"),
                    name -> List.of(InetAddress.ofLiteral(name.equals("n2") ? "127.0.0.2" : name)),
                    LocalAddresses.system());
            return new ClusterState(config(), nodes, Set.copyOf(members), members, List.of(), List.of());
        } catch (ConfigurationException e) {
            throw new AssertionError(e);
        }
    }

    /** Returns the coordinator of a new process. */
    private Coordinator coordinator() {
        var journal = new LocalJournal(directory.resolve("renames"));
        var participant = new Participant(tree, this::config, () -> List.of(new ConfigurationFiles(tree)), journal);
        SharedConfiguration shared = (UnaryOperator<CorosyncConf> edit) -> {
            var text = NodelistEdit.next(edit.apply(config().document())).text();
            var _ = tree.put("corosync.conf", text.getBytes(UTF_8));
            return config();
        };
        Members asked = (_, step, names) -> switch (step) {
            case PLAN -> participant.plan(names);
            case FOLLOW -> Report.of(waiting);
            case APPLY -> Report.of(participant.apply(names));
        };
        return new Coordinator(tree, shared, asked, this::state, () -> nanos);
    }

    private void finish() throws Exception {
        for (int round = 0; round < 5 && Renaming.isUnderWay(tree); round++) {
            try {
                coordinator().advance();
            } catch (Crash _) {
                // the next round has a new process
            }
        }
    }

    @Test
    void everythingHasTheNewName() throws Exception {
        finish();
        assertThat(new TreeMap<>(tree.texts()))
                .containsOnlyKeys(
                        "corosync.conf",
                        "storage.cfg",
                        "ha/rules.cfg",
                        "nodes/alpha/qemu-server/100.conf",
                        "nodes/alpha/lxc/101.conf",
                        "nodes/alpha/host.fw",
                        "nodes/alpha/priv/quorate/config/a.json",
                        "nodes/alpha/ssh_known_hosts")
                .containsEntry("storage.cfg", "dir: a\n\tnodes n1,alpha\n")
                .containsEntry("nodes/alpha/qemu-server/100.conf", "name: n2\n")
                .containsEntry("nodes/alpha/ssh_known_hosts", "alpha ssh-rsa AAAA\n");
        assertThat(tree.has("nodes/n2")).isFalse();
        assertThat(tree.text("corosync.conf")).contains("name: alpha", "former_names: n2", "ring0_addr: 127.0.0.2");
    }

    @Test
    void aCrashBeforeOrAfterAnyChangeLeadsToTheSameFiles() throws Exception {
        var count = new AtomicInteger();
        tree.setExecutor(change -> {
            count.incrementAndGet();
            change.run();
        });
        finish();
        var expected = new TreeMap<>(tree.texts());
        assertThat(count).hasValueGreaterThan(20);
        for (int step = 0; step < 2 * count.get(); step++) {
            tree = prepared();
            var remaining = new AtomicInteger(step);
            Runnable crash = () -> {
                if (remaining.getAndDecrement() == 0) {
                    throw new Crash();
                }
            };
            tree.setExecutor(change -> {
                crash.run();
                change.run();
                crash.run();
            });
            finish();
            assertThat(new TreeMap<>(tree.texts())).as("crash at step %d", step).isEqualTo(expected);
        }
    }

    @Test
    void aMemberThatIsNotSuspendedInTimeCausesARollback() throws Exception {
        waiting = List.of("HA is disarming");
        var coordinator = coordinator();
        coordinator.advance();
        assertThat(tree.has(Renaming.PREPARED)).isTrue();
        nanos += Coordinator.TIMEOUT.toNanos() + 1;
        coordinator.advance();
        assertThat(Renaming.isUnderWay(tree)).isFalse();
        assertThat(tree.text(Coordinator.MESSAGE)).isEqualTo("rolled back: HA is disarming");
        assertThat(tree.text("corosync.conf")).isEqualTo(CONFIGURATION);
    }

    @Test
    void noGuestMovesWhileAMemberHasTheOldNameHoweverLongThatTakes() throws Exception {
        var coordinator = coordinator();
        coordinator.advance();
        waiting = List.of("it is restarting");
        coordinator.advance();
        nanos += Coordinator.TIMEOUT.toNanos() + 1;
        coordinator.advance();
        assertThat(tree.texts())
                .containsKeys(
                        Renaming.COMMITTED, "nodes/n2/qemu-server/100.conf", "nodes/n2/host.fw", "nodes/alpha/host.fw");

        tree.texts().put("nodes/n2/host.fw", "edited after the copy");
        waiting = List.of();
        coordinator.advance();
        assertThat(tree.text("nodes/alpha/host.fw")).isEqualTo("edited after the copy");
    }

    @Test
    void aNodeThatDoesNotReturnFromItsRestartDelaysTheEndOnlyUntilTheTimeout() throws Exception {
        var coordinator = coordinator();
        coordinator.advance();
        members = List.of(1);
        coordinator.advance();
        assertThat(tree.text(Coordinator.MESSAGE)).isEqualTo("waiting: node alpha is restarting");
        nanos += Coordinator.TIMEOUT.toNanos() + 1;
        coordinator.advance();
        assertThat(Renaming.isUnderWay(tree)).isFalse();
    }
}

package org.quorate.node.runtime.demand;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.node.NodeIdentity;
import org.quorate.node.demand.Subsystem;
import org.quorate.plugin.kit.MemoryTree;
import org.quorate.status.ClusterStatus;
import org.quorate.tree.TreeException;

class UsageTest {
    private final MemoryTree tree = new MemoryTree();

    @TempDir
    Path home;

    private static <T> T fake(Class<T> type, InvocationHandler handler) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private void write(String path, String content) {
        tree.texts().put(path, content);
    }

    private NodeFiles files() {
        return new NodeFiles(tree, home);
    }

    private Optional<String> usage(Subsystem subsystem) throws TreeException {
        return new Usage(files(), fake(ClusterStatus.class, (_, _, _) -> Optional.empty()), new NodeIdentity(1, "n1"))
                .of(subsystem);
    }

    @Test
    void haIsNeededUntilTheLastClaimIsReleased() throws Exception {
        write("ha/resources.cfg", "# vm: 100\nocf: a\n\tagent test:File\n\nocf: b\n");
        assertThat(usage(Subsystem.HA).orElseThrow())
                .startsWith("HA manages 2 resources; to end HA on all nodes, remove them with 'ha-manager remove'");
        assertThat(usage(Subsystem.FENCING)).isPresent();
        assertThat(usage(Subsystem.GUESTS)).isEmpty();
        write("ha/resources.cfg", "");
        assertThat(usage(Subsystem.HA)).isEmpty();
        write("ha/claims/ocf:a/n1.boot", "");
        assertThat(usage(Subsystem.HA)).isPresent();
    }

    @Test
    void aGuestOfAnotherNodeStartsTheFeatureButDoesNotKeepItEnabled() throws Exception {
        write("nodes/n2/config", "");
        assertThat(Triggers.of(Subsystem.GUESTS).match(files())).isFalse();
        write("nodes/n2/lxc/100.conf", "");
        assertThat(Triggers.of(Subsystem.GUESTS).match(files())).isTrue();
        assertThat(usage(Subsystem.GUESTS)).isEmpty();
        write("nodes/n1/qemu-server/101.conf", "");
        assertThat(usage(Subsystem.GUESTS)).contains("this node has 1 guest; migrate or destroy it");
    }

    @ParameterizedTest
    @CsvSource({
        "FIREWALL, state, firewall",
        "GUESTS, run/guest-volumes, 100",
        "GUESTS, state/migrations, 100",
        "REPLICATION, state/replication/unsettled, 100"
    })
    void localStateCountsWithoutConfiguration(Subsystem subsystem, String directory, String file) throws Exception {
        var parent = Files.createDirectories(home.resolve(directory));
        assertThat(usage(subsystem)).isEmpty();
        Files.createFile(parent.resolve(file));
        assertThat(usage(subsystem)).isPresent();
        assertThat(Triggers.of(subsystem).match(files())).isTrue();
    }
}

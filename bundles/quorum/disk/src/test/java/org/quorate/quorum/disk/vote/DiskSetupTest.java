package org.quorate.quorum.disk.vote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.CorosyncConf;
import org.quorate.config.Problem;
import org.quorate.config.SharedConfiguration;
import org.quorate.quorum.QuorumStatus;
import org.quorate.quorum.disk.io.BlockDevice;
import org.quorate.ring.RingId;
import org.quorate.tree.ClusterTree;

class DiskSetupTest {
    private final Path disk;
    private ClusterConfig cluster = TestDisks.cluster("two_node: 1");

    DiskSetupTest(@TempDir Path directory) throws Exception {
        disk = new TestDisks(directory).attach("shared");
    }

    @Test
    void anInterruptedSetupIsRolledBack() throws Exception {
        var before = cluster.document().text();
        var setup = setup(edit -> {
            if (!apply(edit).document().sections(DiskEdits.DEVICE).isEmpty()) {
                Thread.currentThread().interrupt();
            }
            return cluster;
        });
        assertThatThrownBy(() -> setup.add(disk, Optional.empty(), false)).isInstanceOf(InterruptedException.class);
        assertThat(cluster.document().text()).isEqualToIgnoringWhitespace(before);
        try (var device = BlockDevice.open(disk)) {
            assertThat(DiskHeader.read(device)).contains(DiskHeader.RELEASED);
        }
    }

    @Test
    void aFailedRollbackIsReportedWithTheRemedy() {
        var setup = setup(_ -> {
            throw new ConfigurationException(List.of(new Problem("corosync.conf", 0, "", "", "no quorum", "")));
        });
        assertThatThrownBy(() -> setup.add(disk, Optional.empty(), false))
                .hasMessageContainingAll("formatted but not added", "no quorum", "pvecm qdisk remove");
    }

    private ClusterConfig apply(UnaryOperator<CorosyncConf> edit) throws ConfigurationException {
        cluster = ClusterConfig.of(edit.apply(cluster.document()));
        return cluster;
    }

    private DiskSetup setup(SharedConfiguration shared) {
        var state = new DiskState();
        var members = List.of(new QuorumStatus.Node(1, 1, "n1", ""), new QuorumStatus.Node(2, 1, "n2", ""));
        state.quorumChanged(new QuorumStatus("", 1, new RingId(1, 1), true, 2, 2, 2, 1, Set.of(), members));
        return new DiskSetup(
                returning(ClusterTree.class, null), shared, returning(ActiveConfiguration.class, cluster), state);
    }

    private static <T> T returning(Class<T> type, @Nullable Object result) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> result));
    }
}

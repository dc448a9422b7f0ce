package org.quorate.rest.request;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.access.Caller;
import org.quorate.access.NodeCertificates;
import org.quorate.config.KnownNodes;
import org.quorate.inventory.ClusterNode;
import org.quorate.inventory.NodeDirectory;
import org.quorate.inventory.NodeSummary;
import org.quorate.node.NodeIdentity;
import org.quorate.spi.operation.OperationException;
import org.quorate.status.ClusterStatus;

class NodeProxyTest {
    private static final ClusterNode LOCAL = new ClusterNode(1, "n1", "127.0.0.1", true, true);
    private static final ClusterNode REMOTE = new ClusterNode(2, "n2", "127.0.0.2", false, true);

    private final NodeProxy proxy = new NodeProxy(
            new NodeIdentity(1, "n1"),
            unused(KnownNodes.class),
            unused(ClusterStatus.class),
            unused(NodeCertificates.class));

    private record Directory(List<ClusterNode> nodes) implements NodeDirectory {
        @Override
        public Optional<ClusterNode> find(String name) {
            return nodes.stream().filter(node -> node.name().equals(name)).findFirst();
        }

        @Override
        public List<NodeSummary> summaries(Caller caller) {
            return List.of();
        }
    }

    private static <T> T unused(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, method, _) -> {
            throw new AssertionError(method);
        }));
    }

    @Test
    void theDirectorySelectsTheTarget() {
        proxy.directory = new Directory(List.of(LOCAL, REMOTE));
        assertThat(proxy.remoteNode("n1")).isEmpty();
        assertThat(proxy.remoteNode("n2")).contains(REMOTE);
        assertThatThrownBy(() -> proxy.remoteNode("n9"))
                .isInstanceOf(OperationException.class)
                .hasMessage("node 'n9' does not exist");
    }

    @Test
    void localhostIsThisNodeUnlessAnotherHasThatName() {
        var alias = new LocalhostAlias(proxy);
        assertThat(alias.resolved("nodes/localhost")).hasValue("nodes/n1");
        assertThat(alias.resolved("/nodes//localhost/tasks/localhost")).hasValue("nodes/n1/tasks/localhost");
        assertThat(alias.resolved("nodes/localhost2/status")).isEmpty();
        assertThat(alias.resolved("cluster/config/nodes/localhost")).isEmpty();

        proxy.directory = new Directory(List.of(LOCAL, new ClusterNode(2, "localhost", "127.0.0.2", false, true)));
        assertThat(alias.resolved("nodes/localhost/time")).hasValue("nodes/localhost/time");
    }

    @Test
    void withoutTheDirectoryOnlyThisNodeIsServed() {
        assertThat(proxy.remoteNode("n1")).isEmpty();
        assertThatThrownBy(() -> proxy.remoteNode("n2")).hasMessageContaining("start the bundle org.quorate.inventory");
    }
}

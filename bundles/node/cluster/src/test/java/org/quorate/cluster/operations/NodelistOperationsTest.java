package org.quorate.cluster.operations;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.lang.reflect.Proxy;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterNodes;
import org.quorate.config.ConfigurationException;
import org.quorate.config.Problem;
import org.quorate.operations.LocalCaller;
import org.quorate.spi.operation.OperationException;

class NodelistOperationsTest {
    private static final String FIRST = "node {\nname: n1\nnodeid: 1\nring0_addr: 192.0.2.1\n}\n";
    private static final String SECOND = "node {\nname: n2\nnodeid: 2\nring0_addr: 192.0.2.2\n}\n";

    private String nodelist = FIRST + SECOND;

    @Test
    void aRemovalThatFailsAfterTakingEffectReportsItsOwnError() {
        assertThatThrownBy(() -> removeAndLoseQuorum("n2"))
                .isInstanceOf(OperationException.class)
                .hasMessageContaining("quorum is lost");
    }

    @Test
    void anUnknownNodeIsNotFound() {
        assertThatThrownBy(() -> removeAndLoseQuorum("n3"))
                .isInstanceOf(OperationException.class)
                .hasMessageContaining("node 'n3' does not exist");
    }

    private void removeAndLoseQuorum(String node) throws InterruptedException {
        var nodes = stub(ClusterNodes.class, () -> {
            nodelist = FIRST;
            throw new ConfigurationException(List.of(new Problem("corosync.conf", 0, "", "", "quorum is lost", "")));
        });
        var configuration = stub(
                ActiveConfiguration.class,
                () -> ClusterConfig.parse(
                        "totem {\nversion: 2\ncluster_name: test\n}\nnodelist {\n" + nodelist + "}\n",
                        "corosync.conf"));
        new NodelistOperations(FixedServices.of(nodes, configuration))
                .removeOrCancel(new LocalCaller("root@pam"), node);
    }

    private static <T> T stub(Class<T> type, Callable<?> result) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> result.call()));
    }
}

package org.quorate.rest.resource;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import jakarta.ws.rs.core.SecurityContext;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.quorate.access.JoinTokens;
import org.quorate.config.ActiveConfiguration;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ClusterNodes;
import org.quorate.config.ConfigurationException;
import org.quorate.config.Problem;
import org.quorate.node.NodeHome;
import org.quorate.quorum.Quorum;
import org.quorate.rest.response.ApiException;

class ConfigNodesResourceTest {
    private static final String FIRST = "node {\nname: n1\nnodeid: 1\nring0_addr: 192.0.2.1\n}\n";
    private static final String SECOND = "node {\nname: n2\nnodeid: 2\nring0_addr: 192.0.2.2\n}\n";

    private String nodelist = FIRST + SECOND;

    @Test
    void aRemovalThatFailsAfterTakingEffectReportsItsOwnError() {
        assertThatThrownBy(() -> removeAndLoseQuorum("n2"))
                .isInstanceOf(ApiException.class)
                .hasMessageContaining("quorum is lost");
    }

    @Test
    void anUnknownNodeIsNotFound() {
        assertThatThrownBy(() -> removeAndLoseQuorum("n3"))
                .isInstanceOf(ApiException.class)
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
        var home = new NodeHome(Path.of("home"), Path.of("corosync.conf"), Optional.empty(), Optional.empty());
        new ConfigNodesResource(nodes, configuration, home, stub(JoinTokens.class), stub(Quorum.class))
                .remove(node, stub(SecurityContext.class));
    }

    private static <T> T stub(Class<T> type) {
        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> null));
    }

    private static <T> T stub(Class<T> type, Callable<?> result) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (_, _, _) -> result.call()));
    }
}

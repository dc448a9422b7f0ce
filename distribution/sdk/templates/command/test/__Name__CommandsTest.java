package __package__;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.quorate.plugin.kit.Await;
import org.quorate.plugin.kit.ClusterExtension;

class __Name__CommandsTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.ofNodes(2).withPlugin(Path.of("target/classes"));

    @Test
    void anotherNodeShowsTheMessage() throws Exception {
        Await.untilAsserted(() ->
                assertThat(CLUSTER.node(2).tryShell("__word__:show").errors()).contains("there is no message"));

        CLUSTER.node(1).shell("__word__:set 'Maintenance at 18:00'");

        assertThat(CLUSTER.node(2).shell("__word__:show")).contains("Maintenance at 18:00");
    }
}

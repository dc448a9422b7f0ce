package __package__;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.quorate.plugin.kit.Await;
import org.quorate.plugin.kit.ClusterExtension;

class __Name__ResourceTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER =
            ClusterExtension.ofNodes(1).withRest().withPlugin(Path.of("target/classes"));

    @Test
    void aSingleNodeHasNoSpareVotes() throws Exception {
        var api = CLUSTER.node(1).rest();
        Await.untilAsserted(() -> assertThat(api.get("__name__").body())
                .contains("\"spareVotes\":0", "\"members\":[\"n1\"]"));
    }

    @Test
    void theRouteNeedsALogin() throws Exception {
        var api = CLUSTER.node(1).rest().anonymous();
        Await.untilAsserted(() -> assertThat(api.get("__name__").status()).isEqualTo(401));
    }
}

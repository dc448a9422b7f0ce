package __package__.archive;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import java.net.InetSocketAddress;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.quorate.plugin.kit.Await;
import org.quorate.plugin.kit.ClusterExtension;

class ProductTest {
    @RegisterExtension
    static final ClusterExtension CLUSTER = ClusterExtension.ofNodes(2);

    @Test
    void anotherNodeReachesTheApplianceWithTheClustersSettings() throws Exception {
        var handler = HttpHandlers.handleOrElse(
                request -> "Bearer secret".equals(request.getRequestHeaders().getFirst("Authorization")),
                HttpHandlers.of(200, new Headers(), "{\"state\": \"ready\"}"),
                HttpHandlers.of(401, new Headers(), ""));
        var appliance = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/", handler);
        appliance.start();
        try {
            var node = CLUSTER.node(1);
            node.shell("plugin:install '" + System.getProperty("archive") + "'");

            var url = "http://127.0.0.1:" + appliance.getAddress().getPort();
            var result = node.tryShell("plugin:settings set __package__ 'url=" + url + "' --secret token", "secret\n");

            assertThat(result.exitCode()).as(result.errors()).isZero();
            Await.untilAsserted(() -> assertThat(node.shell("__word__:state n2")).contains("ready"));
        } finally {
            appliance.stop(0);
        }
    }
}

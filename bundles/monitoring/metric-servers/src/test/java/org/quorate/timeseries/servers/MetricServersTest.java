package org.quorate.timeseries.servers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.quorate.pve.edit.DigestParameter;
import org.quorate.pve.edit.UpdateParameters;
import org.quorate.pve.formats.Digest;
import org.quorate.pve.formats.FormatException;
import org.quorate.spi.operation.OperationException;

class MetricServersTest {
    private static final String OLD = "\uFEFFgraphite:\r\n\tserver  127.0.0.1\r\n";
    private static final UpdateParameters NOTHING = new UpdateParameters(DigestParameter.ANY, null);

    private final MetricServers servers = new MetricServers(OLD.getBytes(UTF_8));

    @Test
    void aSectionWithoutAnIdIsListedWithItsDefaults() {
        assertThat(servers.list())
                .containsExactly(new MetricServers.Server(
                        "graphite",
                        "graphite",
                        Digest.of(OLD.getBytes(UTF_8)),
                        Map.of("server", "127.0.0.1", "port", 2003L, "disable", 0L)));
    }

    @Test
    void aServerIsCreatedChangedAndRemovedWithoutTouchingOthers() throws FormatException {
        var created = new MetricServers(servers.created(
                "db", "influxdb", Map.of("server", "::1", "port", "8086", "verify-certificate", "false")));
        assertThat(created.get("db").keys()).containsEntry("port", 8086L).containsEntry("verify-certificate", 0L);

        var updated = new MetricServers(created.updated(
                "db", Map.of("bucket", "b"), new UpdateParameters(DigestParameter.ANY, "verify-certificate")));
        assertThat(updated.get("db").keys()).containsEntry("bucket", "b").doesNotContainKey("verify-certificate");
        assertThat(new String(updated.without("db"), UTF_8)).startsWith(OLD).doesNotContain("influxdb");
    }

    @Test
    void mistakesAreRefused() {
        assertThatThrownBy(() -> servers.without("none")).hasMessage("metric server 'none' does not exist");
        assertThatThrownBy(() -> servers.created("graphite", "graphite", Map.of("server", "a")))
                .isInstanceOf(OperationException.class);
        assertThatThrownBy(() -> servers.created("new", "graphite", Map.of())).isInstanceOf(OperationException.class);
        assertThatThrownBy(() ->
                        servers.updated("graphite", Map.of(), new UpdateParameters(DigestParameter.ANY, "server")))
                .isInstanceOf(OperationException.class);
        for (var values :
                List.of(Map.of("bucket", "b"), Map.of("port", "0"), Map.of("server", ""), Map.of("type", "influxdb"))) {
            assertThatThrownBy(() -> servers.updated("graphite", values, NOTHING))
                    .isInstanceOf(OperationException.class);
        }
    }
}

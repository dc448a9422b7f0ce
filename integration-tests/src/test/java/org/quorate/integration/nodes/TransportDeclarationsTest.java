package org.quorate.integration.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;
import org.quorate.config.DeclaredTransports;

/** Checks the declarations that bnd writes to the built JARs. */
class TransportDeclarationsTest {
    private static final String EVERYTHING = "secauth: on\nknet_compression_model: lz4";

    private static String file(String transport, String options, int links) {
        var addresses = IntStream.range(0, links)
                .mapToObj(link -> "ring" + link + "_addr: 127.0." + link + ".1\n")
                .collect(Collectors.joining());
        return "totem {\nversion: 2\ncluster_name: c\ntransport: %s\n%s\n}\nnodelist {\nnode {\nname: n1\nnodeid: 1\n%s}\n}\n"
                .formatted(transport, options, addresses);
    }

    @Test
    void theBuiltInBundlesDeclareEverythingThatTheFormatAllows() throws Exception {
        for (var name : new String[] {"knet", "udpu", "udp"}) {
            // This declaration rejects the file unless the built-in bundle has one that accepts it.
            var declared = DeclaredTransports.NONE
                    .withBundle("limited", "org.quorate.transport;maxLinks=1;name=" + name)
                    .withDirectory(Path.of("../distribution/target/quorate/system"));
            var text = file(name, EVERYTHING, 8);
            assertThat(ClusterConfig.parse(text, "c", declared).totem())
                    .isEqualTo(ClusterConfig.parse(text, "c").totem());
        }
    }

    @Test
    void theExampleDeclaresOnePlainLink() throws Exception {
        var declared = DeclaredTransports.NONE.withDirectory(Path.of("examples/transport/target"));
        assertThat(ClusterConfig.parse(file("example", "", 1), "c", declared).warnings())
                .isEmpty();
        assertThatThrownBy(() -> ClusterConfig.parse(file("example", EVERYTHING, 2), "c", declared))
                .isInstanceOf(ConfigurationException.class)
                .hasMessageContainingAll("supports only link 0", "needs encryption", "needs compression");
    }
}

package org.quorate.host;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.spi.operation.OperationException;

class DnsTest {
    private static final String FILE =
            "search a.test b.test\n# caf\u00e9\nnameserver\t192.0.2.1 # first\noptions ndots:2\nnameserver ::1\n";

    @TempDir
    Path directory;

    @Test
    void theFileIsReadHoweverItWasSaved() {
        for (var text : List.of(FILE, "\uFEFF" + FILE, FILE.replace("\n", "\r\n"), FILE.strip())) {
            var conf = new ResolvConf(text.getBytes(UTF_8));
            assertThat(conf.search()).hasValue("a.test b.test");
            assertThat(conf.servers()).containsExactly("192.0.2.1", "::1");
            assertThat(conf.with("a.test b.test", conf.servers())).isEqualTo(text.getBytes(UTF_8));
        }
    }

    @Test
    void aChangeKeepsTheOtherLines() throws IOException {
        var path = Files.writeString(directory.resolve("resolv.conf"), FILE.strip());
        var file = new ResolverFile(path);
        file.update("c.test", List.of("192.0.2.1", "::1", "192.0.2.3"));
        assertThat(Files.readString(path))
                .isEqualTo(FILE.replace("a.test b.test", "c.test") + "nameserver 192.0.2.3\n");
        file.update("c.test", List.of());
        assertThat(Files.readString(path)).isEqualTo("search c.test\n# caf\u00e9\noptions ndots:2\n");
    }

    @Test
    void aNewFileIsReadableByEveryoneAndALinkIsRefused() throws IOException {
        var path = directory.resolve("resolv.conf");
        new ResolverFile(path).update("a.test", List.of());
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(path)))
                .isEqualTo("rw-r--r--");

        var link = new ResolverFile(Files.createSymbolicLink(directory.resolve("link"), path));
        assertThatThrownBy(() -> link.update("b.test", List.of())).hasMessageContaining("is a link to");
        assertThat(path).hasContent("search a.test");
    }

    @Test
    void aNameServerIsAnAddress() {
        assertThat(DnsOperations.servers(Arrays.asList("192.0.2.1", null, "fe80::1%eth0")))
                .containsExactly("192.0.2.1", "fe80::1%eth0");
        for (var text : List.of("dns.test", "1", "192.0.2.256", "010.0.0.1", "[::1]", ":::", "::1\nsearch x")) {
            assertThatThrownBy(() -> DnsOperations.servers(Arrays.asList(text)))
                    .as(text)
                    .isInstanceOf(OperationException.class);
        }
    }
}

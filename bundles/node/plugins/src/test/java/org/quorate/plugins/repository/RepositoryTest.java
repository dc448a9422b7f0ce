package org.quorate.plugins.repository;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import com.sun.net.httpserver.SimpleFileServer;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.zip.GZIPOutputStream;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.quorate.plugins.local.Archive;
import org.quorate.support.Sha256;

@Tag("slow")
class RepositoryTest {
    private static final Optional<String> NONE = Optional.empty();

    @TempDir
    Path directory;

    private Path index;

    @BeforeEach
    void publish() throws Exception {
        for (var version : List.of("1.9", "1.10", "10.0-rc1", "10.0")) {
            new Archive(directory, "acme", version).with("a", "1").write();
        }
        index = directory.resolve("index.xml");
        try (var out = Files.newOutputStream(index)) {
            RepositoryIndex.write(RepositoryIndex.scan(directory), out);
        }
    }

    private static String fetch(Repository repository, Optional<String> version) throws Exception {
        var resource = repository.find("acme", version);
        try (var in = repository.content(resource)) {
            assertThat(Sha256.hex(in.readAllBytes())).isEqualTo(resource.sha256());
        }
        return resource.version().toString();
    }

    @Test
    void findsTheHighestMatchingVersion() throws Exception {
        var repository = new Repository(directory.toString(), NONE);
        assertThat(fetch(repository, NONE)).isEqualTo("10.0.0");
        assertThat(fetch(repository, Optional.of("1"))).isEqualTo("1.10.0");
        assertThat(fetch(repository, Optional.of("10.0.0-rc1"))).isEqualTo("10.0.0.rc1");
        assertThatThrownBy(() -> fetch(repository, Optional.of("1.1")))
                .hasMessageContaining("no acme 1.1, only acme 1.10.0");

        try (var out = new GZIPOutputStream(Files.newOutputStream(Path.of(index + ".gz")))) {
            out.write(("\uFEFF" + Files.readString(index).replace("\n", "\r\n\t<!-- comment -->")).getBytes(UTF_8));
        }
        Files.delete(index);
        assertThat(fetch(new Repository(index + ".gz", NONE), NONE)).isEqualTo("10.0.0");
        assertThat(fetch(repository, NONE)).isEqualTo("10.0.0");
    }

    @ParameterizedTest
    @CsvSource({
        "</repository>,'',index is invalid",
        "[0-9a-f]{64},'',no SHA-256 digest",
        "<resource>,<referral/><resource>,referrals",
        "<repository,<!DOCTYPE repository><repository,index is invalid",
        "1\\.9\\.0,x,version or size is invalid",
        "(Long\" value=\"),$1999999,larger than the maximum",
        "acme%20,missing,is not a file"
    })
    void refusesAnInvalidIndex(String pattern, String replacement, String reason) throws Exception {
        Files.writeString(index, Files.readString(index).replaceAll(pattern, replacement));
        assertThatThrownBy(() -> fetch(new Repository(directory.toString(), NONE), NONE))
                .hasMessageContaining(reason);
    }

    @Test
    void downloadsOnlyFromAVerifiedServer() throws Exception {
        var pem = directory.resolve("server.pem");
        var server = HttpsServer.create(
                new InetSocketAddress("127.0.0.1", 0), 0, "/", SimpleFileServer.createFileHandler(directory));
        server.setHttpsConfigurator(new HttpsConfigurator(selfSigned(pem)));
        server.start();
        try {
            var url = "https://127.0.0.1:" + server.getAddress().getPort();
            var ca = Optional.of(pem.toString());
            assertThat(fetch(new Repository(url, ca), NONE)).isEqualTo("10.0.0");
            assertThatThrownBy(() -> fetch(new Repository(url, NONE), NONE)).hasMessageContaining("--cacert");
            assertThatThrownBy(() -> fetch(new Repository(url + "/other/", ca), NONE))
                    .hasMessageContaining("status 404");
            assertThatThrownBy(() -> fetch(new Repository(url.replace("https", "http"), ca), NONE))
                    .hasMessageContaining("only https");
            Files.writeString(index, Files.readString(index).replace("acme%20", directory.toUri() + "acme%20"));
            assertThatThrownBy(() -> fetch(new Repository(url, ca), NONE)).hasMessageContaining("only https");
        } finally {
            server.stop(0);
        }
    }

    private SSLContext selfSigned(Path pem) throws Exception {
        var file = directory.resolve("keys");
        var keytool =
                new ProcessBuilder(System.getProperty("java.home") + "/bin/keytool", "-keystore", file.toString());
        keytool.command()
                .addAll(List.of(
                        "-genkeypair -keyalg EC -dname CN=test -ext san=ip:127.0.0.1 -storepass secret".split(" ")));
        assertThat(keytool.start().waitFor()).isZero();
        var store = KeyStore.getInstance(file.toFile(), "secret".toCharArray());
        Files.writeString(
                pem,
                "-----BEGIN CERTIFICATE-----\n%s\n-----END CERTIFICATE-----\n"
                        .formatted(Base64.getMimeEncoder()
                                .encodeToString(store.getCertificate("mykey").getEncoded())));
        var keys = KeyManagerFactory.getInstance("PKIX");
        keys.init(store, "secret".toCharArray());
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    @ParameterizedTest
    @CsvSource({"hunter2", "hunter2 x", "x/hunter2", "hunter2%"})
    void aRefusalDoesNotQuoteThePassword(String password) {
        assertThatThrownBy(() -> fetch(new Repository("https://ann:" + password + "@127.0.0.1:1/", NONE), NONE))
                .hasMessageContaining("https://***@127.0.0.1:1/")
                .hasMessageNotContaining("hunter2");
    }
}

package org.quorate.plugins.local.jar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.jar.JarFile;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;
import jdk.security.jarsigner.JarSigner;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.quorate.plugin.PluginException;
import org.quorate.plugins.local.Archive;

@Tag("slow")
class JarChecksTest {
    private static final String MANIFEST =
            "Manifest-Version: 1.0\r\nBundle-SymbolicName: com.example.a;singleton:=true\r\nBundle-Version: 1.2\r\n\r\n";
    private static final char[] PASSWORD = "secret".toCharArray();

    @TempDir
    static Path directory;

    private static KeyStore keys;
    private static Path unsigned;
    private static Path signed;

    @BeforeAll
    static void createKeysAndJars() throws Exception {
        keytool("ca", "-ext", "bc:c");
        keytool("vendor", "-signer", "ca", "-ext", "eku=codeSigning");
        keytool("server", "-signer", "ca", "-ext", "eku=serverAuth");
        keys = KeyStore.getInstance(directory.resolve("keys").toFile(), PASSWORD);
        unsigned = write(new TreeMap<>(
                Map.of(JarFile.MANIFEST_NAME, bytes(MANIFEST), "a.txt", bytes("a"), "b.txt", bytes("b"))));
        signed = sign("vendor");
    }

    @Test
    void readsTheIdentity() throws Exception {
        var jar = JarChecks.read(signed, Optional.empty());
        assertThat(jar).hasToString("com.example.a 1.2.0");
        assertThat(jar.sha256())
                .isEqualTo(HexFormat.of()
                        .formatHex(MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(signed))));
    }

    @Test
    void theSignatureOfAProductCoversItsUnsignedBundles() throws Exception {
        var archive = new Archive(directory, "acme", "1").with("library", "1").write();
        assertRefused(archive, trust("ca"), "not signed");
        assertThat(JarChecks.read(sign("vendor", archive), trust("ca")).parts()).hasSize(1);
    }

    @Test
    void refusesEveryTruncation() throws Exception {
        var content = Files.readAllBytes(unsigned);
        for (int length = 0; length < content.length; length += 7) {
            assertRefused(
                    Files.write(directory.resolve("cut.jar"), Arrays.copyOf(content, length)),
                    Optional.empty(),
                    "truncated");
        }
    }

    @Test
    void refusesAJarThatIsNotABundle() throws Exception {
        assertRefused(write(Map.of("a.txt", bytes("a"))), Optional.empty(), "no Bundle-SymbolicName");
        assertRefused(
                write(Map.of(JarFile.MANIFEST_NAME, bytes(MANIFEST.replace("com.example", "../x")))),
                Optional.empty(),
                "Bundle-SymbolicName is invalid");
        assertRefused(
                write(Map.of(JarFile.MANIFEST_NAME, bytes(MANIFEST.replace("1.2", "1.x")))),
                Optional.empty(),
                "1.x is invalid");
    }

    @Test
    void refusesEveryModificationWithoutATrustStore() throws Exception {
        List<Consumer<Map<String, byte[]>>> modifications = List.of(
                entries -> entries.put("a.txt", bytes("changed")),
                entries -> entries.put("c.txt", bytes("added")),
                entries -> entries.put("META-INF/services/added", bytes("added")),
                entries -> entries.put("META-INF/ADDED.SF", bytes("added")),
                entries -> entries.remove("b.txt"),
                entries -> entries.remove("META-INF/SIGNER.EC"),
                entries -> editManifest(entries, "Version: 1\\.2", "Version: 9.9"),
                entries -> {
                    entries.remove("b.txt");
                    editManifest(entries, "Name: b\\.txt\r\n(.+\r\n)+\r\n", "");
                });
        JarChecks.read(write(entries(signed)), Optional.empty()); // rewriting alone does not break the signature
        for (var modification : modifications) {
            var entries = entries(signed);
            modification.accept(entries);
            assertRefused(write(entries), Optional.empty(), "modified after it was signed");
        }
    }

    @Test
    void refusesContentInADirectoryEntry() throws Exception {
        var entries = entries(signed);
        entries.put("c.txt/", bytes("added"));
        assertRefused(write(entries), trust("vendor"), "c.txt/ has content");
    }

    @Test
    void aTrustStoreAcceptsListedSignersAndCodeSignersOfAListedCa() throws Exception {
        assertThat(JarChecks.read(signed, trust("vendor")).name()).isEqualTo("com.example.a");
        assertThat(JarChecks.read(signed, trust("ca")).name()).isEqualTo("com.example.a");
        assertRefused(signed, trust("server"), "CN=vendor is not trusted");
        assertRefused(sign("server"), trust("ca"), "CN=server is not trusted");
        assertRefused(unsigned, trust("ca"), "not signed");
    }

    @Test
    void anUnusableTrustStoreRefusesEverything() throws Exception {
        assertRefused(signed, Optional.of(directory.resolve("missing.pem")), "does not exist");
        assertRefused(signed, Optional.of(Files.createFile(directory.resolve("empty.pem"))), "no certificate");
    }

    private static void assertRefused(Path jar, Optional<Path> trustStore, String message) {
        assertThatThrownBy(() -> JarChecks.read(jar, trustStore))
                .isInstanceOf(PluginException.class)
                .hasMessageContaining(message);
    }

    private static void editManifest(Map<String, byte[]> entries, String pattern, String replacement) {
        entries.computeIfPresent(
                JarFile.MANIFEST_NAME, (_, text) -> bytes(new String(text, UTF_8).replaceFirst(pattern, replacement)));
    }

    private static void keytool(String alias, String... options) throws Exception {
        var command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(), "-J-XX:TieredStopAtLevel=1"));
        command.addAll(List.of("-genkeypair", "-keyalg", "EC", "-alias", alias, "-dname", "CN=" + alias));
        command.addAll(List.of("-keystore", directory.resolve("keys").toString(), "-storepass", new String(PASSWORD)));
        command.addAll(List.of(options));
        var process = new ProcessBuilder(command).redirectErrorStream(true).start();
        var output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }

    private static Optional<Path> trust(String alias) throws Exception {
        var encoded = Base64.getMimeEncoder()
                .encodeToString(keys.getCertificate(alias).getEncoded());
        return Optional.of(Files.writeString(
                directory.resolve(alias + ".pem"),
                "-----BEGIN CERTIFICATE-----\n" + encoded + "\n-----END CERTIFICATE-----\n"));
    }

    private static Path sign(String alias) throws Exception {
        return sign(alias, unsigned);
    }

    private static Path sign(String alias, Path source) throws Exception {
        var key = (KeyStore.PrivateKeyEntry) keys.getEntry(alias, new KeyStore.PasswordProtection(PASSWORD));
        var file = directory.resolve(alias + "-" + source.getFileName());
        try (var in = new ZipFile(source.toFile());
                var out = Files.newOutputStream(file)) {
            new JarSigner.Builder(key).build().sign(in, out);
        }
        return file;
    }

    private static Map<String, byte[]> entries(Path jar) throws IOException {
        var entries = new LinkedHashMap<String, byte[]>();
        try (var zip = new ZipFile(jar.toFile())) {
            for (var entry : Collections.list(zip.entries())) {
                entries.put(entry.getName(), zip.getInputStream(entry).readAllBytes());
            }
        }
        return entries;
    }

    private static Path write(Map<String, byte[]> entries) throws IOException {
        var file = Files.createTempFile(directory, "plugin", ".jar");
        try (var out = new ZipOutputStream(Files.newOutputStream(file))) {
            for (var entry : entries.entrySet()) {
                out.putNextEntry(new ZipEntry(entry.getKey()));
                out.write(entry.getValue());
            }
        }
        return file;
    }

    private static byte[] bytes(String text) {
        return text.getBytes(UTF_8);
    }
}

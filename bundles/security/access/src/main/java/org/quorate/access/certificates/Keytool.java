package org.quorate.access.certificates;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.SecureRandom;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import org.quorate.access.CertificatesException;
import org.quorate.access.files.Pem;

/**
 * The JDK's {@code keytool} on a key store of its own, which is gone when this is closed. Its password is random, and in the
 * environment of the tool, not among its arguments.
 */
final class Keytool implements AutoCloseable {
    private static final String PASSWORD = "QUORATE_STORE_PASSWORD";
    private static final String TYPE = "PKCS12";

    /** Makes a password slow to guess, and the store slow to open; nobody guesses this one. */
    private static final String ONCE = "-J-Dkeystore.pkcs12.%sIterationCount=1";

    private final Path folder;
    private final Path file;
    private final String password;

    /** With its key store in a new folder below this one, which only the node's user can read. */
    Keytool(Path parent) throws IOException {
        folder = Files.createTempDirectory(parent, "keys");
        file = folder.resolve("store");
        byte[] random = new byte[24];
        new SecureRandom().nextBytes(random);
        password = Base64.getUrlEncoder().encodeToString(random);
    }

    /** Makes what exists known to the tool, to sign with it. */
    void add(String alias, Identity identity) throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance(TYPE);
        store.load(null, null);
        store.setKeyEntry(alias, identity.key(), password.toCharArray(), new Certificate[] {identity.certificate()});
        try (var out = Files.newOutputStream(file)) {
            store.store(out, password.toCharArray());
        }
    }

    /**
     * A new key with a certificate that is valid since yesterday, so that clocks may differ.
     *
     * @param curve its name in the JDK, such as {@code secp256r1}
     */
    Identity make(String alias, String curve, String subject, long days, List<String> options)
            throws IOException, GeneralSecurityException, CertificatesException, InterruptedException {
        var words = new ArrayList<>(List.of(
                "-keyalg",
                "EC",
                "-groupname",
                curve,
                "-dname",
                subject,
                "-startdate",
                "-1d",
                "-validity",
                Long.toString(days + 1)));
        words.addAll(options);
        run("-genkeypair", alias, words);
        return read(alias);
    }

    /** What an authority needs to sign that key: PKCS#10, as DER. */
    byte[] request(String alias)
            throws IOException, GeneralSecurityException, CertificatesException, InterruptedException {
        return Pem.content(Pem.REQUEST, run("-certreq", alias, List.of()).getBytes(UTF_8));
    }

    /** Answers what it prints. */
    private String run(String command, String alias, List<String> options)
            throws IOException, CertificatesException, InterruptedException {
        var words = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "keytool").toString(),
                "-J-XX:TieredStopAtLevel=1", // it ends before more would pay off
                "-J-XX:+UseSerialGC",
                ONCE.formatted("mac"),
                ONCE.formatted("certPbe"),
                ONCE.formatted("keyPbe"),
                command,
                "-alias",
                alias,
                "-storetype",
                TYPE,
                "-keystore",
                file.toString(),
                "-storepass:env",
                PASSWORD));
        words.addAll(options);
        var builder = new ProcessBuilder(words).redirectErrorStream(true);
        builder.environment().put(PASSWORD, password);
        var process = builder.start();
        process.getOutputStream().close();
        try {
            int code = process.waitFor(); // before reading, which nobody can interrupt; it prints a few lines
            var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
            if (code != 0) {
                throw new CertificatesException(
                        "keytool: " + output.lines().findFirst().orElse("failed"));
            }
            return output;
        } finally {
            process.destroyForcibly();
        }
    }

    private Identity read(String alias) throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance(TYPE);
        try (InputStream in = Files.newInputStream(file)) {
            store.load(in, password.toCharArray());
        }
        if (store.getKey(alias, password.toCharArray()) instanceof PrivateKey key
                && store.getCertificate(alias) instanceof X509Certificate certificate) {
            return new Identity(key, certificate);
        }
        throw new GeneralSecurityException("keytool has made no key " + alias);
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(file);
        Files.delete(folder);
    }
}

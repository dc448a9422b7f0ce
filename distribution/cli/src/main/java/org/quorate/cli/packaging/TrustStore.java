package org.quorate.cli.packaging;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import org.quorate.support.DurableFiles;

/** Converts a PEM bundle of CA certificates into a Java trust store. keytool would need one process for each certificate. */
public final class TrustStore {
    /** The conventional password of {@code cacerts}, which holds no secrets. */
    private static final String PASSWORD = "changeit";

    private TrustStore() {}

    /** Takes the bundle and the trust store as arguments. Only warns on failure, because a node works without public CAs. */
    public static void main(String[] arguments) {
        try {
            convert(Path.of(arguments[0]), Path.of(arguments[1]));
        } catch (IOException | GeneralSecurityException e) {
            System.err.println("quorate: warning: cannot convert " + arguments[0] + " to " + arguments[1] + " (" + e
                    + "); correct the problem, then run update-ca-certificates");
        }
    }

    /** Replaces the trust store atomically. A missing bundle results in an empty store. */
    static void convert(Path bundle, Path target) throws IOException, GeneralSecurityException {
        // The JDK reads the certificates of this format without a password.
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        if (Files.exists(bundle)) {
            try (var input = Files.newInputStream(bundle)) {
                for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(input)) {
                    store.setCertificateEntry("system-" + store.size(), certificate);
                }
            }
        }
        var content = new ByteArrayOutputStream();
        store.store(content, PASSWORD.toCharArray());
        DurableFiles.write(target, content.toByteArray());
    }
}

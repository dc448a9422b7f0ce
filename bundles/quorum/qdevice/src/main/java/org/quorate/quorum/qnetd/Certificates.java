package org.quorate.quorum.qnetd;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManagerFactory;
import org.jspecify.annotations.Nullable;
import org.quorate.input.LimitedInput;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * The QNetd CA certificate and the cluster's client certificate with its key, in the files that {@code
 * corosync-qdevice-net-certutil} creates.
 *
 * @param folder a local directory, whose files take precedence over the shared ones
 * @param tree the cluster file system; null until it is available
 */
record Certificates(Path folder, Supplier<@Nullable ClusterTree> tree) {
    /** Directory in the cluster file system. */
    static final String SHARED = "priv/qdevice";

    static final String AUTHORITY = "qnetd-cacert.crt";
    static final String CLUSTER = "qdevice-net-node.p12";

    /** The subject of every QNetd server certificate. */
    private static final String NAME = "CN=Qnetd Server";

    static final char[] NO_PASSWORD = {};

    /** Reads the files on each call, so that new certificates take effect without a restart. */
    SSLContext context() throws IOException {
        try {
            var trusted = KeyStore.getInstance("PKCS12");
            trusted.load(null, null);
            trusted.setCertificateEntry("authority", certificate(content(AUTHORITY)));
            var trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            var own = KeyStore.getInstance("PKCS12");
            own.load(new ByteArrayInputStream(content(CLUSTER)), NO_PASSWORD);
            var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
            keys.init(own, NO_PASSWORD);
            var context = SSLContext.getInstance("TLS");
            context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IOException("the QDevice certificates cannot be used: " + e.getMessage());
        }
    }

    private byte[] content(String name) throws IOException {
        var own = folder.resolve(name);
        if (Files.exists(own)) {
            try {
                return LimitedInput.bytes(own);
            } catch (LimitedInput.TooLargeException e) {
                throw new IOException(own + " is " + e.getMessage() + "; check that it is the right file", e);
            }
        }
        var shared = tree.get();
        try {
            if (shared != null) {
                return shared.content(SHARED + "/" + name);
            }
        } catch (TreeException e) {
            // Reported as missing below.
        }
        throw new IOException(SHARED + "/" + name
                + " is missing from the cluster file system, and TLS requires it; run 'pvecm qdevice remove' and"
                + " 'pvecm qdevice setup' to create it again");
    }

    /** Parses a certificate in DER or PEM. */
    static X509Certificate certificate(byte[] content) throws CertificateException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(content));
    }

    /** Verifies the subject of the server certificate, which contains no address to check. */
    static void check(SSLSocket socket) throws SSLPeerUnverifiedException {
        var certificate = (X509Certificate) socket.getSession().getPeerCertificates()[0];
        if (!certificate.getSubjectX500Principal().getName().equals(NAME)) {
            throw new SSLPeerUnverifiedException(
                    "the server certificate is for " + certificate.getSubjectX500Principal() + ", not " + NAME);
        }
    }
}

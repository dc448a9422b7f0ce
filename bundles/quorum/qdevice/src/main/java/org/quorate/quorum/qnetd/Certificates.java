package org.quorate.quorum.qnetd;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLPeerUnverifiedException;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import org.jspecify.annotations.Nullable;
import org.quorate.input.LimitedInput;
import org.quorate.node.mode.PassiveMode;
import org.quorate.support.TrustedCertificates;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/**
 * The QNetd CA certificate and the cluster's client certificate with its key. They come from local files, else from the cluster file
 * system, else from the NSS database of {@code corosync-qdevice}. Below Proxmox VE, whose tools maintain that database, it comes first.
 * Not thread safe.
 */
final class Certificates {
    static final String REMEDY = "run 'pvecm qdevice remove' and 'pvecm qdevice setup' to create it again";

    /** Directory in the cluster file system. */
    static final String SHARED = "priv/qdevice";

    static final String AUTHORITY = "qnetd-cacert.crt";
    static final String CLUSTER = "qdevice-net-node.p12";

    /** The subject of every QNetd server certificate. */
    private static final String NAME = "CN=Qnetd Server";

    static final char[] NO_PASSWORD = {};

    private final Path folder;
    private final Supplier<@Nullable ClusterTree> tree;
    private final NssDatabase database;

    /** The shared files as last read, for connections while the cluster file system is stopped. */
    private final Map<String, byte[]> shared = new HashMap<>();

    /** The context for these certificates of the database, kept because exporting the key is slow. */
    private @Nullable SSLContext exported;

    private List<ByteBuffer> exportedFor = List.of();

    /** @param tree returns null while the cluster file system is not available */
    Certificates(Path folder, Supplier<@Nullable ClusterTree> tree) {
        this.folder = folder;
        this.tree = tree;
        this.database = new NssDatabase(folder.resolve("net/nssdb"));
    }

    /** Reads the certificates on each call, so that new ones take effect without a restart. */
    SSLContext context() throws IOException, InterruptedException {
        try {
            if (database.exists()
                    && (PassiveMode.isBelowProxmox() || find(CLUSTER).isEmpty())) {
                return fromDatabase();
            }
            byte[] authority = content(AUTHORITY);
            var own = KeyStore.getInstance("PKCS12");
            own.load(new ByteArrayInputStream(content(CLUSTER)), NO_PASSWORD);
            return context(authority, own);
        } catch (GeneralSecurityException e) {
            throw new IOException("the QDevice certificates cannot be used: " + e.getMessage());
        }
    }

    private SSLContext fromDatabase() throws IOException, InterruptedException, GeneralSecurityException {
        byte[] authority = database.authority();
        var present = List.of(ByteBuffer.wrap(authority), ByteBuffer.wrap(database.certificate()));
        if (exported == null || !present.equals(exportedFor)) {
            exported = context(authority, database.keys());
            exportedFor = present;
        }
        return exported;
    }

    private static SSLContext context(byte[] authority, KeyStore own) throws IOException, GeneralSecurityException {
        var trust = TrustedCertificates.only(List.of(certificate(authority)));
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(own, NO_PASSWORD);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), new TrustManager[] {trust}, null);
        return context;
    }

    private byte[] content(String name) throws IOException {
        var missing = PassiveMode.isBelowProxmox()
                ? database.directory() + " is missing"
                : SHARED + "/" + name + " is missing from the cluster file system";
        return find(name).orElseThrow(() -> new IOException(missing + ", and TLS requires it; " + REMEDY));
    }

    private Optional<byte[]> find(String name) throws IOException {
        var own = folder.resolve(name);
        if (Files.exists(own)) {
            try {
                return Optional.of(LimitedInput.bytes(own));
            } catch (LimitedInput.TooLargeException e) {
                throw new IOException(own + " is " + e.getMessage() + "; check that it is the right file", e);
            }
        }
        var files = tree.get();
        try {
            if (files != null) {
                shared.put(name, files.content(SHARED + "/" + name));
            }
        } catch (TreeException _) {
            shared.remove(name);
        }
        return Optional.ofNullable(shared.get(name));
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

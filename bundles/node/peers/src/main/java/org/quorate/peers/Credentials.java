package org.quorate.peers;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.UUID;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.quorate.access.CertificatesException;
import org.quorate.access.NodeCertificates;
import org.quorate.support.Sha256;

/**
 * This node's key and certificate, with which it proves its identity on a connection.
 *
 * <p>The proof is a signature, not a TLS client certificate: it also works without encryption, and with an installed certificate that is valid only for servers.
 */
final class Credentials {
    private final char[] password;
    private final KeyStore store;
    private final PrivateKey key;
    private final Certificate certificate;

    private Credentials(KeyStore store, char[] password) throws GeneralSecurityException {
        this.store = store;
        this.password = password;
        var alias = store.aliases().nextElement();
        key = (PrivateKey) store.getKey(alias, password);
        certificate = store.getCertificate(alias);
    }

    /** Loads the credentials, and creates the node's certificate if it has none. */
    static Credentials of(NodeCertificates certificates) throws IOException, InterruptedException {
        var password = UUID.randomUUID().toString().toCharArray();
        try {
            try {
                return new Credentials(certificates.ofServer(password), password);
            } catch (CertificatesException _) {
                certificates.update(false);
                return new Credentials(certificates.ofServer(password), password);
            }
        } catch (CertificatesException | GeneralSecurityException e) {
            throw new IOException("no usable node certificate: " + e.getMessage(), e);
        }
    }

    String fingerprint() throws GeneralSecurityException {
        return Sha256.fingerprint(certificate.getEncoded());
    }

    SSLContext serverContext() throws GeneralSecurityException {
        var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
        keys.init(store, password);
        var context = SSLContext.getInstance("TLS");
        context.init(keys.getKeyManagers(), null, null);
        return context;
    }

    /** Sends the certificate and a signature of a statement. */
    void prove(Socket socket, String statement) throws IOException, GeneralSecurityException {
        var signature = signature(key);
        signature.initSign(key);
        signature.update(statement.getBytes(UTF_8));
        var proof = new ByteArrayOutputStream();
        var out = new DataOutputStream(proof);
        for (var part : new byte[][] {certificate.getEncoded(), signature.sign()}) {
            out.writeShort(part.length);
            out.write(part);
        }
        proof.writeTo(socket.getOutputStream());
    }

    /** Reads the other node's {@linkplain #prove proof}, and fails unless the certificate with this fingerprint has signed the statement. */
    static void verify(Socket socket, String statement, String fingerprint)
            throws IOException, GeneralSecurityException {
        var in = new DataInputStream(socket.getInputStream());
        var encoded = part(in);
        if (!Sha256.fingerprint(encoded).equals(fingerprint)) {
            throw new GeneralSecurityException("the certificate is not the one that the node announced");
        }
        var publicKey = CertificateFactory.getInstance("X.509")
                .generateCertificate(new ByteArrayInputStream(encoded))
                .getPublicKey();
        var signature = signature(publicKey);
        signature.initVerify(publicKey);
        signature.update(statement.getBytes(UTF_8));
        if (!signature.verify(part(in))) {
            throw new GeneralSecurityException("the signature does not match the node's certificate");
        }
    }

    private static byte[] part(DataInputStream in) throws IOException {
        var bytes = new byte[in.readUnsignedShort()];
        in.readFully(bytes);
        return bytes;
    }

    private static Signature signature(Key key) throws GeneralSecurityException {
        return Signature.getInstance(
                switch (key.getAlgorithm()) {
                    case "RSA" -> "SHA256withRSA";
                    case "EC", "ECDSA" -> "SHA256withECDSA";
                    default -> key.getAlgorithm();
                });
    }
}

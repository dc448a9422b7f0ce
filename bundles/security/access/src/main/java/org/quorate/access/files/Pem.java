package org.quorate.access.files;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.Optional;
import java.util.function.Predicate;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.util.encoders.DecoderException;
import org.bouncycastle.util.io.pem.PemObject;
import org.bouncycastle.util.io.pem.PemReader;
import org.bouncycastle.util.io.pem.PemWriter;

/** Reads and writes keys and certificates in PEM format (RFC 7468). */
public final class Pem {
    /** Label of a PKCS#8 private key. */
    public static final String KEY = "PRIVATE KEY";

    /** Label of an X.509 certificate. */
    public static final String CERTIFICATE = "CERTIFICATE";

    /** Label of an X.509 public key. */
    public static final String PUBLIC_KEY = "PUBLIC KEY";

    /** Label of a PKCS#1 private key, which older versions of OpenSSL write. */
    private static final String RSA_KEY = "RSA PRIVATE KEY";

    private Pem() {}

    /** Encodes one block. */
    public static String encode(String type, byte[] content) {
        var text = new StringWriter();
        try (var writer = new PemWriter(text)) {
            writer.writeObject(new PemObject(type, content));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return text.toString();
    }

    /** Reads the first certificate of a file. */
    public static X509Certificate certificate(byte[] file) throws CertificateException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(file));
    }

    /** Reads all certificates of a file, in order. */
    public static Certificate[] chain(byte[] file) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(file))
                .toArray(Certificate[]::new);
    }

    /** Reads an RSA public key. */
    public static PublicKey publicKey(byte[] file) throws GeneralSecurityException {
        var block = first(file, each -> each.getType().equals(PUBLIC_KEY))
                .orElseThrow(() -> new GeneralSecurityException("the file contains no public key"));
        return KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(block.getContent()));
    }

    /** Reads the first unencrypted private key: RSA or EC in PKCS#8, or RSA in PKCS#1. */
    public static PrivateKey key(byte[] file) throws GeneralSecurityException {
        var block = first(file, Pem::isPlainKey)
                .orElseThrow(() -> new GeneralSecurityException("the file contains no unencrypted private key"));
        var spec = new PKCS8EncodedKeySpec(
                block.getType().equals(RSA_KEY) ? toPkcs8(block.getContent()) : block.getContent());
        try {
            return KeyFactory.getInstance("RSA").generatePrivate(spec);
        } catch (InvalidKeySpecException e) {
            return KeyFactory.getInstance("EC").generatePrivate(spec);
        }
    }

    /** An encrypted PKCS#1 key has the same label as a plain one, and headers that name the cipher. */
    private static boolean isPlainKey(PemObject block) {
        return (block.getType().equals(KEY) || block.getType().equals(RSA_KEY))
                && block.getHeaders().isEmpty();
    }

    private static Optional<PemObject> first(byte[] file, Predicate<PemObject> wanted) throws GeneralSecurityException {
        // PemReader finds a block only at the very start of a line.
        var text = new String(file, UTF_8)
                .replace("\uFEFF", "")
                .lines()
                .map(String::strip)
                .collect(joining("\n"));
        try (var reader = new PemReader(new StringReader(text))) {
            for (var block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                if (wanted.test(block)) {
                    return Optional.of(block);
                }
            }
            return Optional.empty();
        } catch (IOException | DecoderException e) {
            throw new GeneralSecurityException("invalid PEM: " + e.getMessage(), e);
        }
    }

    private static byte[] toPkcs8(byte[] pkcs1) throws GeneralSecurityException {
        try {
            var rsa = new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);
            return new PrivateKeyInfo(rsa, pkcs1).getEncoded();
        } catch (IOException e) {
            throw new GeneralSecurityException("invalid RSA key: " + e.getMessage(), e);
        }
    }
}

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
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.bouncycastle.asn1.ASN1ObjectIdentifier;
import org.bouncycastle.asn1.DERNull;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.AlgorithmIdentifier;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.bouncycastle.asn1.x9.X9ObjectIdentifiers;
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

    /** Label of a PKCS#1 public key. */
    private static final String RSA_PUBLIC_KEY = "RSA PUBLIC KEY";

    private static final AlgorithmIdentifier RSA =
            new AlgorithmIdentifier(PKCSObjectIdentifiers.rsaEncryption, DERNull.INSTANCE);

    /** Label of a SEC1 private key, which {@code openssl ecparam} and several ACME clients write. */
    private static final String EC_KEY = "EC PRIVATE KEY";

    private static final byte DER_SEQUENCE = 0x30;

    private static final Map<ASN1ObjectIdentifier, String> ALGORITHMS = Map.of(
            PKCSObjectIdentifiers.rsaEncryption,
            "RSA",
            X9ObjectIdentifiers.id_ecPublicKey,
            "EC",
            new ASN1ObjectIdentifier("1.3.101.112"),
            "Ed25519",
            new ASN1ObjectIdentifier("1.3.101.113"),
            "Ed448");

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
        return certificates(file).getFirst();
    }

    /** Reads all certificates of a PEM or DER file, in order; at least one. Ignores other blocks, such as a key. */
    public static List<X509Certificate> certificates(byte[] file) throws CertificateException {
        var factory = CertificateFactory.getInstance("X.509");
        var found = new ArrayList<Certificate>();
        try {
            var blocks = blocks(file);
            if (blocks.isEmpty() && file.length > 0 && file[0] == DER_SEQUENCE) {
                found.addAll(factory.generateCertificates(new ByteArrayInputStream(file)));
            }
            for (var block : blocks) {
                var content = new ByteArrayInputStream(block.getContent());
                switch (block.getType()) {
                    case CERTIFICATE, "X509 CERTIFICATE", "TRUSTED CERTIFICATE" ->
                        found.add(factory.generateCertificate(content));
                    case "PKCS7" -> found.addAll(factory.generateCertificates(content));
                    default -> {}
                }
            }
        } catch (GeneralSecurityException e) {
            throw new CertificateException("a certificate is damaged (" + e.getMessage() + ")", e);
        }
        if (found.isEmpty()) {
            throw new CertificateException("the file contains no certificate");
        }
        return found.stream().map(X509Certificate.class::cast).toList();
    }

    /** Reads an RSA public key in X.509 or PKCS#1 form. */
    public static PublicKey publicKey(byte[] file) throws GeneralSecurityException {
        var block = blocks(file).stream()
                .filter(each ->
                        each.getType().equals(PUBLIC_KEY) || each.getType().equals(RSA_PUBLIC_KEY))
                .findFirst()
                .orElseThrow(() -> new GeneralSecurityException("the file contains no public key"));
        try {
            byte[] encoded = block.getType().equals(PUBLIC_KEY)
                    ? block.getContent()
                    : new SubjectPublicKeyInfo(RSA, block.getContent()).getEncoded();
            return KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(encoded));
        } catch (IOException e) {
            throw new GeneralSecurityException("the public key is damaged", e);
        }
    }

    /** Returns whether a file has a private key block, usable or not. */
    public static boolean hasKey(byte[] file) {
        return new String(file, UTF_8).contains(KEY + "-----");
    }

    /** Reads the first unencrypted private key: RSA, EC or EdDSA in PKCS#8, RSA in PKCS#1, or EC in SEC1. */
    public static PrivateKey key(byte[] file) throws GeneralSecurityException {
        var keys = blocks(file).stream()
                .filter(block -> block.getType().endsWith(KEY))
                .toList();
        if (keys.isEmpty()) {
            throw new GeneralSecurityException("the file contains no private key in PEM format");
        }
        var block = keys.stream()
                .filter(each -> !isEncrypted(each))
                .findFirst()
                .orElseThrow(
                        () -> new GeneralSecurityException("the key is encrypted (decrypt it with 'openssl pkey')"));
        try {
            var info = toPkcs8(block);
            var algorithm = ALGORITHMS.get(info.getPrivateKeyAlgorithm().getAlgorithm());
            if (algorithm == null) {
                throw new GeneralSecurityException("the key is not an RSA, EC, Ed25519 or Ed448 key");
            }
            return KeyFactory.getInstance(algorithm).generatePrivate(new PKCS8EncodedKeySpec(info.getEncoded()));
        } catch (IOException
                | InvalidKeySpecException
                | RuntimeException e) { // Bouncy Castle throws unchecked exceptions of many types
            throw new GeneralSecurityException("the key is damaged, or its curve is not a named one", e);
        }
    }

    /** An encrypted PKCS#1 or SEC1 key has the same label as a plain one, and headers that name the cipher. */
    private static boolean isEncrypted(PemObject block) {
        return block.getType().equals("ENCRYPTED " + KEY) || !block.getHeaders().isEmpty();
    }

    private static PrivateKeyInfo toPkcs8(PemObject block) throws IOException, GeneralSecurityException {
        return switch (block.getType()) {
            case KEY -> PrivateKeyInfo.getInstance(block.getContent());
            case RSA_KEY -> new PrivateKeyInfo(RSA, block.getContent());
            case EC_KEY -> {
                var key = ECPrivateKey.getInstance(block.getContent());
                yield new PrivateKeyInfo(
                        new AlgorithmIdentifier(X9ObjectIdentifiers.id_ecPublicKey, key.getParametersObject()), key);
            }
            default -> throw new GeneralSecurityException("a key of the form " + block.getType() + " is not supported");
        };
    }

    private static List<PemObject> blocks(byte[] file) throws GeneralSecurityException {
        // PemReader finds a block only at the very start of a line. Joining files without a final newline puts it
        // elsewhere.
        var text = new String(file, UTF_8)
                .replace("\uFEFF", "")
                .replace('\u00A0', ' ')
                .replace("----------BEGIN ", "-----\n-----BEGIN ")
                .lines()
                .map(String::strip)
                .collect(joining("\n"));
        try (var reader = new PemReader(new StringReader(text))) {
            var blocks = new ArrayList<PemObject>();
            for (var block = reader.readPemObject(); block != null; block = reader.readPemObject()) {
                blocks.add(block);
            }
            return blocks;
        } catch (IOException | DecoderException e) {
            throw new GeneralSecurityException("invalid PEM: " + e.getMessage(), e);
        }
    }
}

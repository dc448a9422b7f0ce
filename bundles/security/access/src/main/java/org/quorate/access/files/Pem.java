package org.quorate.access.files;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.ByteArrayInputStream;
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
import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.regex.Pattern;

/** Keys and certificates as text (RFC 7468). */
public final class Pem {
    /** Of PKCS#8. */
    public static final String KEY = "PRIVATE KEY";
    /** Of X.509. */
    public static final String CERTIFICATE = "CERTIFICATE";

    /** Of X.509, too. */
    public static final String PUBLIC_KEY = "PUBLIC KEY";

    /** Of PKCS#10, as the JDK writes it. */
    public static final String REQUEST = "NEW CERTIFICATE REQUEST";

    /** What older versions of OpenSSL write: the bare key of PKCS#1. */
    private static final String RSA_KEY = "RSA PRIVATE KEY";

    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z ]+)-----([^-]*)-----END \\1-----");
    private static final int LINE = 64;

    /** Version 0, and rsaEncryption without parameters: what PKCS#8 has before the bare key. */
    private static final byte[] RSA = HexFormat.of().parseHex("020100300d06092a864886f70d0101010500");

    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;

    private Pem() {}

    /** One block. */
    public static String encode(String type, byte[] content) {
        var lines = Base64.getMimeEncoder(LINE, new byte[] {'\n'}).encodeToString(content);
        return "-----BEGIN " + type + "-----\n" + lines + "\n-----END " + type + "-----\n";
    }

    /** The first certificate of a file. */
    public static X509Certificate certificate(byte[] file) throws CertificateException {
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(file));
    }

    /** All certificates of a file, that of the key first. */
    public static Certificate[] chain(byte[] file) throws CertificateException {
        return CertificateFactory.getInstance("X.509")
                .generateCertificates(new ByteArrayInputStream(file))
                .toArray(Certificate[]::new);
    }

    /** An RSA key to verify with. */
    public static PublicKey publicKey(byte[] file) throws GeneralSecurityException {
        return KeyFactory.getInstance("RSA").generatePublic(new X509EncodedKeySpec(content(PUBLIC_KEY, file)));
    }

    /** What the first block has, which must be of this type. */
    public static byte[] content(String type, byte[] file) throws GeneralSecurityException {
        var block = BLOCK.matcher(new String(file, US_ASCII));
        if (!block.find() || !block.group(1).equals(type)) {
            throw new GeneralSecurityException("there is no " + type.toLowerCase(Locale.ROOT) + " in it");
        }
        return decoded(block.group(2));
    }

    /** An RSA or EC key that is not encrypted. */
    public static PrivateKey key(byte[] file) throws GeneralSecurityException {
        var block = BLOCK.matcher(new String(file, US_ASCII));
        while (block.find()) {
            boolean bare = block.group(1).equals(RSA_KEY);
            if (bare || block.group(1).equals(KEY)) {
                byte[] content = decoded(block.group(2));
                return key(new PKCS8EncodedKeySpec(bare ? wrapped(content) : content));
            }
        }
        throw new GeneralSecurityException("there is no key in it that is not encrypted");
    }

    private static PrivateKey key(PKCS8EncodedKeySpec content) throws GeneralSecurityException {
        try {
            return KeyFactory.getInstance("RSA").generatePrivate(content);
        } catch (InvalidKeySpecException e) {
            return KeyFactory.getInstance("EC").generatePrivate(content);
        }
    }

    private static byte[] decoded(String text) throws GeneralSecurityException {
        try {
            return Base64.getMimeDecoder().decode(text);
        } catch (IllegalArgumentException e) {
            throw new GeneralSecurityException("it is damaged: " + e.getMessage(), e);
        }
    }

    private static byte[] wrapped(byte[] bare) {
        return element(SEQUENCE, joined(RSA, element(OCTETS, bare)));
    }

    /** With a length of two bytes, which all keys have that are in use. */
    private static byte[] element(int tag, byte[] content) {
        byte[] header = {(byte) tag, (byte) 0x82, (byte) (content.length >> 8), (byte) content.length};
        return joined(header, content);
    }

    private static byte[] joined(byte[] first, byte[] second) {
        byte[] both = java.util.Arrays.copyOf(first, first.length + second.length);
        System.arraycopy(second, 0, both, first.length, second.length);
        return both;
    }
}

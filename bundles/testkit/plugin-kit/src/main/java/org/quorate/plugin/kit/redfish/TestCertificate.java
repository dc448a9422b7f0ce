package org.quorate.plugin.kit.redfish;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.security.MessageDigest;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.HexFormat;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.security.auth.x500.X500Principal;
import org.jspecify.annotations.Nullable;

/** A key and its X.509 certificate. Encoded here, because the JDK has no API for it and keytool takes a second. */
public final class TestCertificate {
    private static final int SEQUENCE = 0x30;
    private static final int OCTETS = 0x04;
    private static final int UTC_TIME = 0x17;
    private static final byte[] VERSION_3_SERIAL_1 = HexFormat.of().parseHex("a003020102020101");
    private static final byte[] ECDSA_WITH_SHA256 = HexFormat.of().parseHex("300a06082a8648ce3d040302");
    private static final byte[] IS_CA = HexFormat.of().parseHex("300f0603551d130101ff040530030101ff");
    private static final byte[] ALTERNATIVE_NAME = HexFormat.of().parseHex("0603551d11");
    private static final String VALID_FROM = "200101000000Z";
    private static final String VALID_UNTIL = "491231000000Z";

    private final KeyPair keys;
    private final byte[] name;
    private final byte[] encoded;

    private TestCertificate(String commonName, byte[] extension, String until, @Nullable TestCertificate issuer)
            throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        keys = generator.generateKeyPair();
        name = new X500Principal("CN=" + commonName).getEncoded();
        var content = der(
                SEQUENCE,
                VERSION_3_SERIAL_1,
                ECDSA_WITH_SHA256,
                issuer == null ? name : issuer.name,
                der(SEQUENCE, der(UTC_TIME, VALID_FROM.getBytes(UTF_8)), der(UTC_TIME, until.getBytes(UTF_8))),
                name,
                keys.getPublic().getEncoded(),
                der(0xa3, der(SEQUENCE, extension)));
        var signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign((issuer == null ? keys : issuer.keys).getPrivate());
        signature.update(content);
        encoded = der(SEQUENCE, content, ECDSA_WITH_SHA256, der(0x03, new byte[1], signature.sign()));
    }

    /** Creates a CA. */
    public static TestCertificate authority() throws GeneralSecurityException {
        return new TestCertificate("Test CA", IS_CA, VALID_UNTIL, null);
    }

    /** Creates a self-signed certificate for an IP address. */
    public static TestCertificate selfSigned(String address) throws GeneralSecurityException {
        return new TestCertificate("BMC", naming(address), VALID_UNTIL, null);
    }

    /** Issues a certificate for an IP address. */
    public TestCertificate issue(String address) throws GeneralSecurityException {
        return new TestCertificate("BMC", naming(address), VALID_UNTIL, this);
    }

    /** Issues a certificate for an IP address that expired in 2021. */
    public TestCertificate issueExpired(String address) throws GeneralSecurityException {
        return new TestCertificate("BMC", naming(address), "210101000000Z", this);
    }

    /** Returns the SHA-256 fingerprint, as pairs of digits with colons. */
    public String fingerprint() {
        try {
            return HexFormat.ofDelimiter(":")
                    .withUpperCase()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(encoded));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns the certificate as the content of a PEM file. */
    public String pem() {
        return "-----BEGIN CERTIFICATE-----\n"
                + Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(encoded)
                + "\n-----END CERTIFICATE-----\n";
    }

    SSLContext serverContext() throws GeneralSecurityException, IOException {
        var certificate =
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
        // PKCS12 would spend most of a test on deriving keys.
        var store = KeyStore.getInstance("JKS");
        store.load(null, null);
        store.setKeyEntry("bmc", keys.getPrivate(), new char[0], new Certificate[] {certificate});
        var managers = KeyManagerFactory.getInstance("SunX509");
        managers.init(store, new char[0]);
        var context = SSLContext.getInstance("TLS");
        context.init(managers.getKeyManagers(), null, null);
        return context;
    }

    private static byte[] naming(String address) {
        var names = der(SEQUENCE, der(0x87, InetAddress.ofLiteral(address).getAddress()));
        return der(SEQUENCE, ALTERNATIVE_NAME, der(OCTETS, names));
    }

    private static byte[] der(int tag, byte[]... parts) {
        var content = new ByteArrayOutputStream();
        for (var part : parts) {
            content.writeBytes(part);
        }
        var out = new ByteArrayOutputStream();
        out.write(tag);
        if (content.size() > 0xff) {
            out.write(0x82);
            out.write(content.size() >> 8);
        } else if (content.size() > 0x7f) {
            out.write(0x81);
        }
        out.write(content.size());
        out.writeBytes(content.toByteArray());
        return out.toByteArray();
    }
}

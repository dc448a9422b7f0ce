package org.quorate.access.files;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import java.security.interfaces.ECPrivateKey;
import java.util.Arrays;
import java.util.List;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.junit.jupiter.api.Test;

class PemTest {
    /** Bytes of PKCS#8 before the bare key, if that is longer than 255 bytes. */
    private static final int BEFORE_BARE = 26;

    @Test
    void aKeyIsReadInBothForms() throws Exception {
        var generator = KeyPairGenerator.getInstance("RSA");
        generator.initialize(2048);
        var key = generator.generateKeyPair().getPrivate();
        byte[] content = key.getEncoded();
        assertThat(Pem.key(Pem.encode(Pem.KEY, content).getBytes(US_ASCII))).isEqualTo(key);
        byte[] bare = Arrays.copyOfRange(content, BEFORE_BARE, content.length);
        var file = "a comment\n" + Pem.encode("RSA PRIVATE KEY", bare);
        assertThat(Pem.key(file.getBytes(US_ASCII))).isEqualTo(key);
    }

    @Test
    void aByteOrderMarkCrlfAndIndentationAreIgnored() throws Exception {
        var key = KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate();
        var file = "\uFEFF" + Pem.encode(Pem.KEY, key.getEncoded()).replace("\n", " \r\n\t");
        assertThat(Pem.key(file.getBytes(UTF_8))).isEqualTo(key);
    }

    /** That of a certificate from {@code certbot}, for instance. */
    @Test
    void aKeyOfAnEllipticCurveIsRead() throws Exception {
        var key = KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate();
        assertThat(Pem.key(Pem.encode(Pem.KEY, key.getEncoded()).getBytes(US_ASCII)))
                .isEqualTo(key);
    }

    @Test
    void aSec1KeyIsReadAfterItsParameters() throws Exception {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(256);
        var key = (ECPrivateKey) generator.generateKeyPair().getPrivate();
        var curve = SECObjectIdentifiers.secp256r1;
        var file = Pem.encode("EC PARAMETERS", curve.getEncoded())
                + Pem.encode(
                        "EC PRIVATE KEY",
                        new org.bouncycastle.asn1.sec.ECPrivateKey(256, key.getS(), curve).getEncoded());
        assertThat(((ECPrivateKey) Pem.key(file.getBytes(US_ASCII))).getS()).isEqualTo(key.getS());
    }

    @Test
    void anEd25519KeyIsRead() throws Exception {
        var key = KeyPairGenerator.getInstance("Ed25519").generateKeyPair().getPrivate();
        assertThat(Pem.key(Pem.encode(Pem.KEY, key.getEncoded()).getBytes(US_ASCII)))
                .isEqualTo(key);
    }

    @Test
    void anEncryptedKeyIsNamedAsSuch() {
        for (var file : List.of(
                Pem.encode("ENCRYPTED PRIVATE KEY", new byte[9]),
                Pem.encode("EC PRIVATE KEY", new byte[9]).replaceFirst("\n", "\nProc-Type: 4,ENCRYPTED\n\n"))) {
            assertThatThrownBy(() -> Pem.key(file.getBytes(US_ASCII))).hasMessageContaining("the key is encrypted");
        }
    }

    @Test
    void whatIsNoKeyIsRefused() {
        for (var file : List.of(
                "",
                "text",
                Pem.encode("ENCRYPTED PRIVATE KEY", new byte[9]),
                Pem.encode(Pem.KEY, new byte[9]),
                Pem.encode("RSA PRIVATE KEY", new byte[9]),
                Pem.encode("RSA PRIVATE KEY", new byte[0]),
                Pem.encode("EC PRIVATE KEY", new byte[0]),
                Pem.encode("EC PRIVATE KEY", new byte[] {0x30, 0}),
                "-----BEGIN PRIVATE KEY-----\nabcd\n",
                "-----BEGIN PRIVATE KEY-----\nabcde\n-----END PRIVATE KEY-----\n")) {
            assertThatThrownBy(() -> Pem.key(file.getBytes(US_ASCII))).isInstanceOf(GeneralSecurityException.class);
        }
    }
}

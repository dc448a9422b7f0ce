package org.quorate.access.certificates;

import static org.assertj.core.api.Assertions.assertThat;

import java.math.BigInteger;
import java.security.KeyPairGenerator;
import java.security.Security;
import java.time.Duration;
import java.time.Instant;
import java.util.Date;
import java.util.List;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509CertificateHolder;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.operator.jcajce.JcaContentVerifierProviderBuilder;
import org.bouncycastle.pkcs.PKCS10CertificationRequest;
import org.junit.jupiter.api.Test;

class CertificateAuthorityTest {
    private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");

    @Test
    void certificatesHaveTheExtensionsAndValidityOfTheFirstRelease() throws Exception {
        var ca = CertificateAuthority.create("c", NOW);
        assertThat(ca.certificate().getCriticalExtensionOIDs()).containsOnly("2.5.29.15", "2.5.29.19");
        assertThat(ca.certificate().getNonCriticalExtensionOIDs()).containsOnly("2.5.29.14");
        assertThat(ca.remaining(NOW)).isEqualTo(Duration.ofDays(3650));

        var node = CertificateAuthority.issue(ca, List.of("n1.example", "n1"), List.of("fd00:0:0:0:0:0:0:1"), NOW);
        var certificate = node.certificate();
        certificate.verify(ca.certificate().getPublicKey());
        assertThat(certificate.getSubjectX500Principal().getName()).isEqualTo("CN=n1.example,OU=Quorate node");
        assertThat(certificate.getNonCriticalExtensionOIDs())
                .containsOnly("2.5.29.14", "2.5.29.17", "2.5.29.35", "2.5.29.37");
        assertThat(certificate.getExtendedKeyUsage()).containsExactly("1.3.6.1.5.5.7.3.1");
        assertThat(certificate.getSubjectAlternativeNames().stream().map(name -> String.valueOf(name.get(1))))
                .containsExactly("localhost", "127.0.0.1", "0:0:0:0:0:0:0:1", "n1.example", "n1", "fd00:0:0:0:0:0:0:1");
        assertThat(certificate.getNotBefore()).isEqualTo(NOW.minus(Duration.ofDays(1)));
        assertThat(node.remaining(NOW)).isEqualTo(Duration.ofDays(730));
        assertThat(Security.getProvider("BC")).isNull();
    }

    @Test
    void anImportedRsaCaSignsWithItsOwnKeyIdentifierAndLimitsTheValidity() throws Exception {
        var keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
        var name = new X500Principal("CN=imported");
        byte[] keyId = {1, 2, 3};
        var holder = new JcaX509v3CertificateBuilder(
                        name,
                        BigInteger.ONE,
                        Date.from(NOW),
                        Date.from(NOW.plus(Duration.ofDays(30))),
                        name,
                        keys.getPublic())
                .addExtension(Extension.subjectKeyIdentifier, false, new SubjectKeyIdentifier(keyId))
                .build(new JcaContentSignerBuilder("SHA256withRSA").build(keys.getPrivate()));
        var ca = new Identity(keys.getPrivate(), new JcaX509CertificateConverter().getCertificate(holder));

        var node = CertificateAuthority.issue(ca, List.of("n1"), List.of(), NOW);
        node.certificate().verify(keys.getPublic());
        assertThat(node.remaining(NOW)).isEqualTo(Duration.ofDays(28));
        var extensions = new JcaX509CertificateHolder(node.certificate()).getExtensions();
        assertThat(AuthorityKeyIdentifier.fromExtensions(extensions)).isEqualTo(new AuthorityKeyIdentifier(keyId));
    }

    @Test
    void aSigningRequestIsSelfSigned() throws Exception {
        var request =
                new PKCS10CertificationRequest(CertificateAuthority.request("c").content());
        assertThat(request.getSubject()).hasToString("CN=c");
        assertThat(request.isSignatureValid(
                        new JcaContentVerifierProviderBuilder().build(request.getSubjectPublicKeyInfo())))
                .isTrue();
    }
}

package org.quorate.access.certificates;

import java.io.IOException;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.SecureRandom;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.UUID;
import javax.naming.ldap.Rdn;
import javax.security.auth.x500.X500Principal;
import org.bouncycastle.asn1.pkcs.PKCSObjectIdentifiers;
import org.bouncycastle.asn1.x509.AuthorityKeyIdentifier;
import org.bouncycastle.asn1.x509.BasicConstraints;
import org.bouncycastle.asn1.x509.ExtendedKeyUsage;
import org.bouncycastle.asn1.x509.Extension;
import org.bouncycastle.asn1.x509.Extensions;
import org.bouncycastle.asn1.x509.GeneralName;
import org.bouncycastle.asn1.x509.GeneralNames;
import org.bouncycastle.asn1.x509.KeyPurposeId;
import org.bouncycastle.asn1.x509.KeyUsage;
import org.bouncycastle.asn1.x509.SubjectKeyIdentifier;
import org.bouncycastle.cert.X509v3CertificateBuilder;
import org.bouncycastle.cert.jcajce.JcaX509CertificateConverter;
import org.bouncycastle.cert.jcajce.JcaX509ExtensionUtils;
import org.bouncycastle.cert.jcajce.JcaX509v3CertificateBuilder;
import org.bouncycastle.operator.ContentSigner;
import org.bouncycastle.operator.OperatorCreationException;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.bouncycastle.pkcs.jcajce.JcaPKCS10CertificationRequestBuilder;
import org.quorate.access.SigningRequest;

/**
 * Creates the cluster CA, node certificates and signing requests. Bouncy Castle encodes them; the JDK's providers generate
 * keys and sign. Keys are EC keys, because generating RSA keys as Proxmox VE does would delay the API's start by seconds.
 */
final class CertificateAuthority {
    private static final String CA_CURVE = "secp384r1";
    private static final int CA_DAYS = 3650;
    private static final String NODE_CURVE = "secp256r1";
    private static final int NODE_DAYS = 730;

    /** A node certificate expires at least this long before the CA certificate. */
    private static final Duration MARGIN = Duration.ofDays(2);

    /** Certificates are backdated by this much, to tolerate clock skew. */
    private static final Duration BACKDATING = Duration.ofDays(1);

    private static final int SERIAL_BITS = 64;
    private static final SecureRandom RANDOM = new SecureRandom();

    private CertificateAuthority() {}

    /** Creates a self-signed CA. */
    static Identity create(String cluster, Instant now) throws IOException, GeneralSecurityException {
        var keys = generateKeys(CA_CURVE);
        var subject = new X500Principal(
                "CN=" + Rdn.escapeValue(cluster) + ", OU=" + UUID.randomUUID() + ", O=Quorate cluster authority");
        var builder = builder(subject, subject, keys.getPublic(), now, CA_DAYS)
                .addExtension(Extension.keyUsage, true, new KeyUsage(KeyUsage.keyCertSign | KeyUsage.cRLSign))
                .addExtension(Extension.basicConstraints, true, new BasicConstraints(true));
        return new Identity(keys.getPrivate(), sign(builder, keys.getPrivate()));
    }

    /** Creates a key and a PKCS#10 request for another CA to sign. */
    static SigningRequest request(String name) throws IOException, GeneralSecurityException {
        var keys = generateKeys(NODE_CURVE);
        var keyId = new Extension(
                Extension.subjectKeyIdentifier, false, keyId(keys.getPublic()).getEncoded());
        var request = new JcaPKCS10CertificationRequestBuilder(
                        new X500Principal("CN=" + Rdn.escapeValue(name)), keys.getPublic())
                .addAttribute(PKCSObjectIdentifiers.pkcs_9_at_extensionRequest, new Extensions(keyId))
                .build(signer(keys.getPrivate()));
        return new SigningRequest(keys.getPrivate(), request.getEncoded());
    }

    /**
     * Creates a node key and its TLS server certificate.
     *
     * @param names DNS names; the first is the common name
     * @param addresses IP addresses of the node
     */
    static Identity issue(Identity ca, List<String> names, List<String> addresses, Instant now)
            throws IOException, GeneralSecurityException {
        long days = Math.min(NODE_DAYS, ca.remaining(now).minus(MARGIN).toDays());
        var keys = generateKeys(NODE_CURVE);
        var subject = new X500Principal("CN=" + Rdn.escapeValue(names.getFirst()) + ", OU=Quorate node");
        var builder = builder(ca.certificate().getSubjectX500Principal(), subject, keys.getPublic(), now, days)
                .addExtension(Extension.subjectAlternativeName, false, alternativeNames(names, addresses))
                .addExtension(Extension.authorityKeyIdentifier, false, authorityKeyId(ca.certificate()))
                .addExtension(Extension.extendedKeyUsage, false, new ExtendedKeyUsage(KeyPurposeId.id_kp_serverAuth));
        return new Identity(keys.getPrivate(), sign(builder, ca.key()));
    }

    private static GeneralNames alternativeNames(List<String> names, List<String> addresses) {
        var all = new ArrayList<>(List.of(
                new GeneralName(GeneralName.dNSName, "localhost"),
                new GeneralName(GeneralName.iPAddress, "127.0.0.1"),
                new GeneralName(GeneralName.iPAddress, "::1")));
        names.forEach(name -> all.add(new GeneralName(GeneralName.dNSName, name)));
        addresses.forEach(address -> all.add(new GeneralName(GeneralName.iPAddress, address)));
        return new GeneralNames(all.toArray(GeneralName[]::new));
    }

    /** Repeats the CA's own key identifier if it has one: an imported CA may have derived it by another method. */
    private static AuthorityKeyIdentifier authorityKeyId(X509Certificate ca)
            throws IOException, GeneralSecurityException {
        byte[] extension = ca.getExtensionValue(Extension.subjectKeyIdentifier.getId());
        var id = extension == null
                ? keyId(ca.getPublicKey())
                : SubjectKeyIdentifier.getInstance(JcaX509ExtensionUtils.parseExtensionValue(extension));
        return new AuthorityKeyIdentifier(id.getKeyIdentifier());
    }

    private static SubjectKeyIdentifier keyId(PublicKey key) throws GeneralSecurityException {
        return new JcaX509ExtensionUtils().createSubjectKeyIdentifier(key);
    }

    private static X509v3CertificateBuilder builder(
            X500Principal issuer, X500Principal subject, PublicKey key, Instant now, long days)
            throws IOException, GeneralSecurityException {
        return new JcaX509v3CertificateBuilder(
                        issuer,
                        new BigInteger(SERIAL_BITS, RANDOM).max(BigInteger.ONE),
                        Date.from(now.minus(BACKDATING)),
                        Date.from(now.plus(Duration.ofDays(days))),
                        subject,
                        key)
                .addExtension(Extension.subjectKeyIdentifier, false, keyId(key));
    }

    private static X509Certificate sign(X509v3CertificateBuilder builder, PrivateKey key)
            throws GeneralSecurityException {
        return new JcaX509CertificateConverter().getCertificate(builder.build(signer(key)));
    }

    /** A CA that Proxmox VE created has an RSA key. */
    private static ContentSigner signer(PrivateKey key) throws GeneralSecurityException {
        try {
            return new JcaContentSignerBuilder(key.getAlgorithm().equals("RSA") ? "SHA384withRSA" : "SHA384withECDSA")
                    .build(key);
        } catch (OperatorCreationException e) {
            throw new GeneralSecurityException(
                    "cannot sign with the " + key.getAlgorithm() + " key: " + e.getMessage(), e);
        }
    }

    private static KeyPair generateKeys(String curve) throws GeneralSecurityException {
        var generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(curve));
        return generator.generateKeyPair();
    }
}

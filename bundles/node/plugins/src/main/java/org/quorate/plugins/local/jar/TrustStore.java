package org.quorate.plugins.local.jar;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.CodeSigner;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.Set;
import java.util.stream.Collectors;
import org.quorate.plugin.PluginException;

/** The certificates of the accepted signers, or of the CAs that issue them. */
record TrustStore(Path file, Set<TrustAnchor> anchors) {
    private static final String CODE_SIGNING = "1.3.6.1.5.5.7.3.3";

    static TrustStore read(Path file) throws PluginException {
        var anchors = new HashSet<TrustAnchor>();
        try (var in = Files.newInputStream(file)) {
            for (var certificate : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
                anchors.add(new TrustAnchor((X509Certificate) certificate, null));
            }
        } catch (NoSuchFileException _) {
            throw unusable(file, "does not exist");
        } catch (IOException | GeneralSecurityException e) {
            throw unusable(file, "cannot be read (" + e.getMessage() + ")");
        }
        if (anchors.isEmpty()) {
            throw unusable(file, "contains no certificate");
        }
        return new TrustStore(file, anchors);
    }

    private static PluginException unusable(Path file, String problem) {
        return new PluginException(
                "the trust store " + file + " " + problem + "; put the signers' PEM certificates there");
    }

    /** Returns normally if at least one signer is trusted. */
    void check(Set<CodeSigner> signers) throws PluginException {
        if (signers.isEmpty()) {
            throw new PluginException("the JAR is not signed; sign it with a key whose certificate is in " + file);
        }
        if (signers.stream().noneMatch(this::trusts)) {
            throw new PluginException("the signer "
                    + leaf(signers.iterator().next()).getSubjectX500Principal()
                    + " is not trusted; use a JAR from a trusted signer, or add the signer's certificate to " + file);
        }
    }

    /** A listed certificate is trusted as it is. An issued one must be valid now and be meant for signing code. */
    private boolean trusts(CodeSigner signer) {
        var leaf = leaf(signer);
        if (isListed(leaf)) {
            return true;
        }
        try {
            var purposes = leaf.getExtendedKeyUsage();
            if (purposes == null || !purposes.contains(CODE_SIGNING)) {
                return false;
            }
            var chain = signer.getSignerCertPath().getCertificates().stream()
                    .takeWhile(link -> !isListed(link))
                    .toList();
            // The JDK lets any anchor issue certificates, even one that is not a CA.
            var parameters = new PKIXParameters(anchors.stream()
                    .filter(anchor -> anchor.getTrustedCert().getBasicConstraints() >= 0)
                    .collect(Collectors.toSet()));
            parameters.setRevocationEnabled(false);
            CertPathValidator.getInstance("PKIX")
                    .validate(CertificateFactory.getInstance("X.509").generateCertPath(chain), parameters);
            return true;
        } catch (GeneralSecurityException _) {
            return false;
        }
    }

    private boolean isListed(Certificate certificate) {
        return anchors.stream().anyMatch(anchor -> anchor.getTrustedCert().equals(certificate));
    }

    private static X509Certificate leaf(CodeSigner signer) {
        return (X509Certificate) signer.getSignerCertPath().getCertificates().getFirst();
    }
}

package org.quorate.fence.redfish;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.X509ExtendedTrustManager;
import org.quorate.fence.redfish.RedfishException.Kind;
import org.quorate.support.TrustedCertificates;

/** Loads trusted CAs. Files are read for each call, so a change needs no restart. */
final class Authorities {
    private static final Path SYSTEM_BUNDLE = Path.of("/etc/ssl/certs/ca-certificates.crt");
    private static final long MAX_FILE_BYTES = 4 << 20;

    private Authorities() {}

    /** Trusts only the certificates in a PEM file. */
    static X509ExtendedTrustManager of(String file) throws RedfishException {
        var place = Parameters.CA_FILE + "=" + file;
        if (!file.startsWith("/") || file.contains("\0") || !Files.isRegularFile(Path.of(file))) {
            throw new RedfishException(place + " is not the absolute path of a file on this node");
        }
        try {
            return TrustedCertificates.only(read(Path.of(file)));
        } catch (IOException e) {
            throw new RedfishException("cannot read " + place + ": " + e);
        } catch (GeneralSecurityException e) {
            throw new RedfishException(place + " must contain PEM certificates only: " + e.getMessage());
        }
    }

    /** Trusts the CAs of the Java runtime and those that the program {@code fence_redfish} trusts. */
    static X509ExtendedTrustManager system() throws RedfishException {
        try {
            var certificates = new ArrayList<Certificate>(
                    List.of(TrustedCertificates.ofRuntime().getAcceptedIssuers()));
            if (Files.exists(SYSTEM_BUNDLE)) {
                certificates.addAll(read(SYSTEM_BUNDLE));
            }
            return TrustedCertificates.only(certificates);
        } catch (IOException | GeneralSecurityException e) {
            throw new RedfishException(
                    Kind.UNSUPPORTED, "cannot load the system's CAs from " + SYSTEM_BUNDLE + ": " + e);
        }
    }

    private static Collection<? extends Certificate> read(Path file) throws IOException, CertificateException {
        if (Files.size(file) > MAX_FILE_BYTES) {
            throw new CertificateException("the file is larger than 4 MiB");
        }
        try (var in = Files.newInputStream(file)) {
            var certificates = CertificateFactory.getInstance("X.509").generateCertificates(in);
            if (certificates.isEmpty()) {
                throw new CertificateException("the file is empty");
            }
            return certificates;
        }
    }
}

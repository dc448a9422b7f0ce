package org.quorate.access.certificates;

import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import javax.naming.ldap.Rdn;
import org.quorate.access.CertificatesException;
import org.quorate.access.SigningRequest;

/**
 * What certificates of a cluster say, and for how long. Their keys are points of elliptic curves: to find the RSA
 * keys of the original takes seconds, in which nobody reaches the API yet.
 */
final class Authority {
    private static final String AUTHORITY_CURVE = "secp384r1";
    private static final int AUTHORITY_DAYS = 3650;
    private static final String NODE_CURVE = "secp256r1";
    private static final int NODE_DAYS = 730;

    /** A certificate of a node ends so long before that of the authority. */
    private static final int MARGIN_DAYS = 2;

    private static final String ALIAS = "authority";

    private Authority() {}

    /** A new authority. */
    static Identity make(Path folder, String cluster)
            throws IOException, GeneralSecurityException, CertificatesException, InterruptedException {
        try (var keytool = new Keytool(folder)) {
            return keytool.make(
                    ALIAS,
                    AUTHORITY_CURVE,
                    "CN=" + Rdn.escapeValue(cluster) + ", OU=" + UUID.randomUUID() + ", O=Quorate cluster authority",
                    AUTHORITY_DAYS,
                    List.of("-ext", "bc:critical=ca:true", "-ext", "ku:critical=keyCertSign,cRLSign"));
        }
    }

    /** A key for a certificate that another authority signs. */
    static SigningRequest request(Path folder, String name)
            throws IOException, GeneralSecurityException, CertificatesException, InterruptedException {
        try (var keytool = new Keytool(folder)) {
            var key = keytool.make(ALIAS, NODE_CURVE, "CN=" + Rdn.escapeValue(name), 1, List.of());
            return new SigningRequest(key.key(), keytool.request(ALIAS));
        }
    }

    /**
     * A certificate of a node.
     *
     * @param names DNS names, the first of which is its common name
     * @param addresses of the node
     */
    static Identity sign(Identity authority, Path folder, List<String> names, List<String> addresses, Instant now)
            throws IOException, GeneralSecurityException, CertificatesException, InterruptedException {
        long days = Math.min(
                NODE_DAYS,
                authority.rest(now).minus(Duration.ofDays(MARGIN_DAYS)).toDays());
        try (var keytool = new Keytool(folder)) {
            keytool.add(ALIAS, authority);
            var known = new StringBuilder("san=dns:localhost,ip:127.0.0.1,ip:::1");
            names.forEach(name -> known.append(",dns:").append(name));
            addresses.forEach(address -> known.append(",ip:").append(address));
            return keytool.make(
                    "node",
                    NODE_CURVE,
                    "CN=" + Rdn.escapeValue(names.getFirst()) + ", OU=Quorate node",
                    days,
                    List.of("-signer", ALIAS, "-ext", known.toString(), "-ext", "eku=serverAuth"));
        }
    }
}

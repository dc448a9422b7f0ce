package org.quorate.fence.redfish;

import static org.quorate.fence.redfish.Parameters.CA_FILE;
import static org.quorate.fence.redfish.Parameters.FINGERPRINT;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.Optional;
import java.util.Set;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;
import org.quorate.support.Sha256;

/** Verifies the BMC's certificate during the handshake, and keeps the reason of a rejection. Thread safe. */
final class CertificateCheck extends X509ExtendedTrustManager {
    private static final HexFormat PAIRS = HexFormat.ofDelimiter(":").withUpperCase();

    private interface Rule {
        /** Returns why the certificate is rejected, with the remedy; empty if it is accepted. */
        Optional<String> objection(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException;
    }

    private final Rule rule;
    private volatile Optional<String> rejection = Optional.empty();

    CertificateCheck(Parameters parameters) throws RedfishException {
        var pins = parameters.get(FINGERPRINT);
        var file = parameters.get(CA_FILE);
        if (parameters.insecure()) {
            rule = (_, _, _) -> Optional.empty();
        } else if (pins.isPresent()) {
            rule = pinned(parse(pins.get()));
        } else if (file.isPresent()) {
            rule = issued(Authorities.of(file.get()), "replace " + CA_FILE + " with ");
        } else {
            rule = issued(Authorities.system(), "name its CA in " + CA_FILE + "=FILE, or set ");
        }
    }

    private static Set<String> parse(String list) throws RedfishException {
        var pins = new HashSet<String>();
        for (var pin : list.split(",", -1)) {
            var digits = pin.strip().replace(":", "");
            if (!digits.matches("\\p{XDigit}{64}")) {
                throw new RedfishException(FINGERPRINT + ": '" + pin + "' is not a SHA-256 fingerprint of 64"
                        + " hexadecimal digits; remove the parameter, and 'quorate fence check' shows the fingerprint");
            }
            pins.add(PAIRS.formatHex(HexFormat.of().parseHex(digits)));
        }
        return pins;
    }

    private static Rule pinned(Set<String> pins) {
        return (chain, _, _) -> pins.contains(fingerprint(chain))
                ? Optional.empty()
                : Optional.of("does not match " + FINGERPRINT + "; if the certificate was replaced, compare the"
                        + " fingerprint with the one that the BMC shows, then set " + FINGERPRINT + "="
                        + fingerprint(chain));
    }

    /** Checks the issuer, the validity period and, through the engine, the host name. */
    private static Rule issued(X509ExtendedTrustManager authorities, String remedy) {
        return (chain, type, engine) -> {
            try {
                authorities.checkServerTrusted(chain, type, engine);
                return Optional.empty();
            } catch (CertificateException e) {
                return Optional.of("is not trusted (" + reason(e) + "); compare its fingerprint with the one that the"
                        + " BMC shows, then " + remedy + FINGERPRINT + "=" + fingerprint(chain));
            }
        };
    }

    private static String reason(CertificateException failure) {
        var message = String.valueOf(failure.getMessage());
        if (message.contains("path building failed")) {
            return "unknown issuer";
        }
        return message.contains("validity check failed") ? "expired or not yet valid" : message;
    }

    private static String fingerprint(X509Certificate[] chain) throws CertificateException {
        return PAIRS.formatHex(Sha256.create().digest(chain[0].getEncoded()));
    }

    SSLContext context() {
        try {
            var context = SSLContext.getInstance("TLS");
            context.init(null, new TrustManager[] {this}, null);
            return context;
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime has no TLS", e);
        }
    }

    /** Returns the predicate of a sentence about a rejected certificate. */
    Optional<String> rejection() {
        return rejection;
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        var objection = rule.objection(chain, type, engine);
        if (objection.isPresent()) {
            rejection = objection;
            throw new CertificateException(objection.get());
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw unused();
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw unused();
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        throw unused();
    }

    private static CertificateException unused() {
        return new CertificateException("only the server of an HttpClient can be verified");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}

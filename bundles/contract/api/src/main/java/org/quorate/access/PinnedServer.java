package org.quorate.access;

import java.net.Socket;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedTrustManager;

/**
 * Trusts one server by the fingerprint of its certificate, regardless of the issuer and the names in it. Thread safe.
 */
public final class PinnedServer extends X509ExtendedTrustManager {
    private static final HexFormat PAIRS = HexFormat.ofDelimiter(":").withUpperCase();

    private final Optional<String> fingerprint;
    private volatile Optional<String> found = Optional.empty();

    /**
     * Creates a trust manager. Without a fingerprint it trusts no server, and {@link #found} returns the fingerprint to
     * confirm.
     */
    public PinnedServer(Optional<String> fingerprint) {
        this.fingerprint = fingerprint.map(text -> text.toUpperCase(Locale.ROOT));
    }

    /** Returns the fingerprint that the last server presented; empty before the first handshake. */
    public Optional<String> found() {
        return found;
    }

    /** Returns a TLS context that trusts only the pinned server. */
    public SSLContext context() throws GeneralSecurityException {
        var context = SSLContext.getInstance("TLS");
        context.init(null, new TrustManager[] {this}, new SecureRandom());
        return context;
    }

    private void check(X509Certificate[] chain) throws CertificateException {
        try {
            found = Optional.of(
                    PAIRS.formatHex(MessageDigest.getInstance("SHA-256").digest(chain[0].getEncoded())));
        } catch (GeneralSecurityException e) {
            throw new CertificateException(e);
        }
        if (!found.equals(fingerprint)) {
            throw new CertificateException("the server certificate has the fingerprint " + found.get());
        }
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        check(chain);
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
        throw new CertificateException("client certificates are not supported");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket) throws CertificateException {
        throw new CertificateException("client certificates are not supported");
    }

    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine) throws CertificateException {
        throw new CertificateException("client certificates are not supported");
    }

    @Override
    public X509Certificate[] getAcceptedIssuers() {
        return new X509Certificate[0];
    }
}

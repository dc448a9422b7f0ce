package org.quorate.access.ldap;

import com.unboundid.ldap.sdk.LDAPConnection;
import com.unboundid.ldap.sdk.LDAPConnectionOptions;
import com.unboundid.ldap.sdk.LDAPException;
import com.unboundid.ldap.sdk.extensions.StartTLSExtendedRequest;
import com.unboundid.util.ssl.HostNameSSLSocketVerifier;
import com.unboundid.util.ssl.JVMDefaultTrustManager;
import com.unboundid.util.ssl.SSLUtil;
import com.unboundid.util.ssl.TrustAllTrustManager;
import java.io.File;
import java.security.GeneralSecurityException;
import java.security.KeyStoreException;
import java.util.Optional;
import javax.net.ssl.TrustManager;
import org.quorate.access.Realm;
import org.quorate.spi.access.RealmException;

/**
 * A directory server, and how to speak with it.
 *
 * @param mode {@code ldap}, {@code ldaps} or {@code ldap+starttls}
 * @param authorities file or directory with the trusted CA certificates; empty for Java's trust store
 */
record Server(String host, int port, String mode, boolean verified, Optional<File> authorities) {
    private static final int PATIENCE_MILLIS = 3000;
    private static final int PORT = 389;
    private static final int PORT_OF_TLS = 636;

    static Server of(Realm realm, String host) throws RealmException {
        var mode = realm.value("mode")
                .orElse(realm.value("secure").filter("1"::equals).isPresent() ? "ldaps" : "ldap");
        if (!mode.matches("ldaps?|ldap\\+starttls")) {
            throw new RealmException("has mode " + mode + ", must be ldap, ldaps or ldap+starttls");
        }
        var port = realm.value("port").orElse(String.valueOf(mode.equals("ldaps") ? PORT_OF_TLS : PORT));
        if (!port.matches("[0-9]{1,5}")) {
            throw new RealmException("has port " + port + ", must be a number");
        }
        return new Server(
                host,
                Integer.parseInt(port),
                mode,
                realm.value("verify").filter("0"::equals).isEmpty(),
                realm.value("capath").map(File::new));
    }

    /** To be closed by the caller. */
    LDAPConnection connect() throws LDAPException, RealmException {
        var options = new LDAPConnectionOptions();
        options.setConnectTimeoutMillis(PATIENCE_MILLIS);
        options.setResponseTimeoutMillis(PATIENCE_MILLIS);
        if (mode.equals("ldap")) {
            return new LDAPConnection(options, host, port);
        }
        try {
            var tls = new SSLUtil(trust());
            if (verified) {
                options.setSSLSocketVerifier(new HostNameSSLSocketVerifier(true));
            }
            if (mode.equals("ldaps")) {
                return new LDAPConnection(tls.createSSLSocketFactory(), options, host, port);
            }
            var connection = new LDAPConnection(options, host, port);
            try {
                connection.processExtendedOperation(new StartTLSExtendedRequest(tls.createSSLSocketFactory()));
                return connection;
            } catch (LDAPException e) {
                connection.close();
                throw e;
            }
        } catch (GeneralSecurityException e) {
            throw new RealmException(host + ": " + e.getMessage());
        }
    }

    private TrustManager trust() throws KeyStoreException {
        if (!verified) {
            return new TrustAllTrustManager();
        }
        return authorities.isPresent()
                ? TrustedCertificates.load(authorities.get())
                : JVMDefaultTrustManager.getInstance();
    }
}

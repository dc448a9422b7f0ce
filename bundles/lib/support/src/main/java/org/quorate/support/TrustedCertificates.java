package org.quorate.support;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.Collection;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedTrustManager;
import org.jspecify.annotations.Nullable;

/** Creates the trust managers of TLS clients. */
public final class TrustedCertificates {
    private TrustedCertificates() {}

    /** Returns a manager that trusts only the given CAs. */
    public static X509ExtendedTrustManager only(Collection<? extends Certificate> certificates)
            throws IOException, GeneralSecurityException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        for (var certificate : certificates) {
            store.setCertificateEntry("ca" + store.size(), certificate);
        }
        return manager(store);
    }

    /** Returns a manager that trusts the CAs of the Java runtime. */
    public static X509ExtendedTrustManager ofRuntime() throws GeneralSecurityException {
        return manager(null);
    }

    private static X509ExtendedTrustManager manager(@Nullable KeyStore store) throws GeneralSecurityException {
        var factory = TrustManagerFactory.getInstance("PKIX");
        factory.init(store);
        return (X509ExtendedTrustManager) factory.getTrustManagers()[0];
    }
}

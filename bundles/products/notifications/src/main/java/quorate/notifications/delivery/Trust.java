package quorate.notifications.delivery;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509TrustManager;
import org.quorate.tree.ClusterTree;
import org.quorate.tree.TreeException;

/** Trusts the CAs of the machine and those of the site. */
public final class Trust {
    /** The path of the site's CA certificates in the cluster file system. */
    public static final String FILE = "priv/notifications-ca.pem";

    private static final Pattern PEM = Pattern.compile("-----BEGIN CERTIFICATE-----[^-]*-----END CERTIFICATE-----");

    private Trust() {}

    /** Returns the certificates in the file, which may be missing. */
    public static List<Certificate> ofSite(ClusterTree tree) throws TreeException, CertificateException {
        var text = new String(tree.contentOrEmpty(FILE), UTF_8);
        var blocks =
                PEM.matcher(text).results().map(block -> block.group() + "\n").collect(Collectors.joining());
        var invalid = FILE + " must contain certificates in PEM format";
        if (blocks.isEmpty() && !text.isBlank()) {
            throw new CertificateException(invalid);
        }
        try {
            return List.copyOf(CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(blocks.getBytes(UTF_8))));
        } catch (CertificateException e) {
            throw new CertificateException(invalid, e);
        }
    }

    static SSLContext context(ClusterTree tree) throws TreeException, GeneralSecurityException, IOException {
        var authorities = new ArrayList<Certificate>();
        try {
            authorities.addAll(ofSite(tree));
        } catch (CertificateException _) {
            // The health check reports the file. Targets that do not need it keep working.
        }
        var factory = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        factory.init((KeyStore) null);
        authorities.addAll(List.of(((X509TrustManager) factory.getTrustManagers()[0]).getAcceptedIssuers()));
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (var authority : authorities) {
            store.setCertificateEntry("ca" + store.size(), authority);
        }
        factory.init(store);
        var context = SSLContext.getInstance("TLS");
        context.init(null, factory.getTrustManagers(), null);
        return context;
    }
}

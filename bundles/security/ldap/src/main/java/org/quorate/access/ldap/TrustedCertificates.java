package org.quorate.access.ldap;

import com.unboundid.util.ssl.PEMFileTrustManager;
import java.io.File;
import java.security.KeyStoreException;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Pattern;
import javax.net.ssl.TrustManager;

/** Loads the CA certificates that a realm's {@code capath} names. */
final class TrustedCertificates {
    /** The usual suffixes, and the names that {@code openssl rehash} creates. */
    private static final Pattern NAME = Pattern.compile(".*\\.(pem|crt|cer)|[0-9a-f]{8}\\.[0-9]+");

    private TrustedCertificates() {}

    /** Reads a PEM file, or the PEM files directly in a directory. */
    static TrustManager load(File path) throws KeyStoreException {
        if (!path.isDirectory()) {
            return new PEMFileTrustManager(path);
        }
        var entries = path.listFiles();
        if (entries == null) {
            throw new KeyStoreException("capath " + path + " cannot be listed; check its permissions");
        }
        var files = Arrays.stream(entries)
                .filter(TrustedCertificates::hasCertificates)
                .toArray(File[]::new);
        if (files.length == 0) {
            throw new KeyStoreException(
                    "capath " + path + " has no readable PEM certificate named *.pem, *.crt, *.cer or HASH.0");
        }
        return new PEMFileTrustManager(files);
    }

    /** A directory such as {@code /etc/ssl/certs} may also hold keys, key stores and dangling links. */
    private static boolean hasCertificates(File file) {
        if (!file.isFile()
                || !NAME.matcher(file.getName().toLowerCase(Locale.ROOT)).matches()) {
            return false;
        }
        try {
            return new PEMFileTrustManager(file).getAcceptedIssuers().length > 0;
        } catch (KeyStoreException e) {
            return false;
        }
    }
}

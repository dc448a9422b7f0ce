package org.quorate.cli.packaging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrustStoreTest {
    @TempDir
    Path directory;

    private Path bundle() throws Exception {
        return Path.of(TrustStoreTest.class.getResource("two-cas.crt").toURI());
    }

    /** Loads the store as the JDK loads its default one: without a password. */
    private static List<Certificate> certificates(Path file) throws Exception {
        var store = KeyStore.getInstance(KeyStore.getDefaultType());
        try (var input = Files.newInputStream(file)) {
            store.load(input, null);
        }
        var certificates = new ArrayList<Certificate>();
        for (var alias : Collections.list(store.aliases())) {
            certificates.add(store.getCertificate(alias));
        }
        return certificates;
    }

    @Test
    void storesEveryCertificateOfTheBundle() throws Exception {
        var store = directory.resolve("cacerts");
        TrustStore.convert(bundle(), store);
        assertThat(certificates(store)).hasSize(2).doesNotHaveDuplicates();
    }

    @Test
    void aMissingBundleTrustsNothing() throws Exception {
        var store = directory.resolve("cacerts");
        TrustStore.convert(directory.resolve("missing"), store);
        assertThat(certificates(store)).isEmpty();
    }

    @Test
    void anInvalidBundleKeepsThePreviousStore() throws Exception {
        var store = directory.resolve("cacerts");
        TrustStore.convert(bundle(), store);
        var invalid = Files.writeString(directory.resolve("invalid"), "not a certificate");
        assertThatThrownBy(() -> TrustStore.convert(invalid, store)).isInstanceOf(CertificateException.class);
        assertThat(certificates(store)).hasSize(2);
    }
}

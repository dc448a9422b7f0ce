package org.quorate.access.certificates;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECKey;
import java.security.interfaces.RSAKey;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.bouncycastle.asn1.ASN1Encodable;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.SECObjectIdentifiers;
import org.quorate.access.files.Pem;

/**
 * A key and its certificate chain that a TLS 1.3 server can use.
 *
 * @param chain the key's certificate, followed by its issuers
 * @param unrelated the certificates of the file that are not part of the chain
 */
record ServerPair(PrivateKey key, List<X509Certificate> chain, List<X509Certificate> unrelated) {
    private static final int MIN_RSA_BITS = 1024;
    private static final Set<ASN1Encodable> CURVES =
            Set.of(SECObjectIdentifiers.secp256r1, SECObjectIdentifiers.secp384r1, SECObjectIdentifiers.secp521r1);

    /**
     * Finds the key's certificate and its issuers among certificates in any order.
     *
     * @throws GeneralSecurityException if the server cannot use the key, or no certificate matches it
     */
    static ServerPair of(PrivateKey key, List<X509Certificate> certificates) throws GeneralSecurityException {
        checkSupported(key);
        var remaining = new LinkedHashSet<>(certificates);
        var next = remaining.stream()
                .filter(each -> new Identity(key, each).isPair())
                .findFirst();
        if (next.isEmpty()) {
            throw new GeneralSecurityException("the key does not match the certificate");
        }
        var chain = new ArrayList<X509Certificate>();
        while (next.isPresent()) {
            var issuer = next.get().getIssuerX500Principal();
            chain.add(next.get());
            remaining.remove(next.get());
            next = remaining.stream()
                    .filter(each -> each.getSubjectX500Principal().equals(issuer))
                    .findFirst();
        }
        return new ServerPair(key, List.copyOf(chain), List.copyOf(remaining));
    }

    private static void checkSupported(PrivateKey key) throws GeneralSecurityException {
        if (key instanceof RSAKey rsa && rsa.getModulus().bitLength() < MIN_RSA_BITS) {
            throw new GeneralSecurityException("the RSA key has fewer than " + MIN_RSA_BITS + " bits");
        }
        if (key instanceof ECKey
                && !CURVES.contains(PrivateKeyInfo.getInstance(key.getEncoded())
                        .getPrivateKeyAlgorithm()
                        .getParameters())) {
            throw new GeneralSecurityException("the key's curve is not P-256, P-384 or P-521");
        }
    }

    String fingerprint() {
        return Identity.fingerprint(chain.getFirst());
    }

    /** Returns the chain and the key as one PEM file. */
    byte[] file() {
        return (chain.stream().map(Identity::encode).collect(joining()) + Pem.encode(Pem.KEY, key.getEncoded()))
                .getBytes(US_ASCII);
    }

    KeyStore keyStore(char[] password) throws GeneralSecurityException, IOException {
        var store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setKeyEntry("server", key, password, chain.toArray(X509Certificate[]::new));
        return store;
    }
}

package org.quorate.fence.ipmi;

import java.security.GeneralSecurityException;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** How a session is kept secret (table 22-20); content is encrypted with AES-CBC-128 by both. */
enum Suite {
    /** Cipher suite 17. */
    SHA256("HmacSHA256", 3, 4, 32, 16),
    /** Cipher suite 3. Older service processors have no other that encrypts. */
    SHA1("HmacSHA1", 1, 1, 20, 12);

    private final String algorithm;

    /** Numbers of the algorithms on the wire. */
    final int authentication;

    final int integrity;

    final int sumBytes;

    /** Of a sum, as much goes with each packet. */
    final int tagBytes;

    Suite(String algorithm, int authentication, int integrity, int sumBytes, int tagBytes) {
        this.algorithm = algorithm;
        this.authentication = authentication;
        this.integrity = integrity;
        this.sumBytes = sumBytes;
        this.tagBytes = tagBytes;
    }

    /** An empty key is one of zeros. */
    byte[] sum(byte[] key, byte[]... parts) {
        try {
            var mac = Mac.getInstance(algorithm);
            mac.init(new SecretKeySpec(key.length == 0 ? new byte[1] : key, algorithm));
            for (var part : parts) {
                mac.update(part);
            }
            return mac.doFinal();
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java platform has " + algorithm, e);
        }
    }
}

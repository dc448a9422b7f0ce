package org.quorate.netcheck.probe;

import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Locale;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Authenticates the packets of one check with HMAC-SHA-256, truncated to 16 bytes. Each check has its own key. */
public final class PacketAuthenticator {
    static final int BYTES = 16;

    private static final String ALGORITHM = "HmacSHA256";

    private final Mac mac;

    /** Creates an authenticator with a key that only the participants know. */
    public PacketAuthenticator(byte[] key) {
        try {
            mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(key, ALGORITHM));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support " + ALGORITHM, e);
        }
    }

    /** Derives the key from a code that operators exchange. Case and dashes are ignored. */
    public static PacketAuthenticator ofCode(String code) {
        var plain = code.replace("-", "").strip().toUpperCase(Locale.ROOT);
        try {
            return new PacketAuthenticator(MessageDigest.getInstance("SHA-256")
                    .digest(("quorate netcheck " + plain).getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this Java runtime does not support SHA-256", e);
        }
    }

    /** Computes the HMAC of the first {@code length} bytes and writes it after them. */
    void close(byte[] packet, int length) {
        System.arraycopy(tag(packet, length), 0, packet, length, BYTES);
    }

    boolean holds(byte[] packet, int length) {
        var found = new byte[BYTES];
        System.arraycopy(packet, length, found, 0, BYTES);
        return MessageDigest.isEqual(found, tag(packet, length));
    }

    private byte[] tag(byte[] packet, int length) {
        mac.update(packet, 0, length);
        return Arrays.copyOf(mac.doFinal(), BYTES);
    }
}

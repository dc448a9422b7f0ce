package org.quorate.spi.transport;

import java.util.Arrays;

/** The cipher, HMAC and key that protect frames. {@link #toString} does not reveal the key. */
public final class Encryption {
    /** No encryption and no authentication. */
    public static final Encryption NONE = new Encryption("none", "none", new byte[0]);

    private final String cipher;
    private final String hash;
    private final byte[] key;

    /**
     * Copies the key.
     *
     * @param cipher {@code totem.crypto_cipher}; may be {@code none}
     * @param hash {@code totem.crypto_hash}; {@code none} only in {@link #NONE}
     */
    public Encryption(String cipher, String hash, byte[] key) {
        this.cipher = cipher;
        this.hash = hash;
        this.key = key.clone();
    }

    /** Returns {@code aes256}, {@code aes192}, {@code aes128} or {@code none}. */
    public String cipher() {
        return cipher;
    }

    /**
     * Returns {@code md5}, {@code sha1}, {@code sha256}, {@code sha384} or {@code sha512}; {@code none} for {@link
     * #NONE}.
     */
    public String hash() {
        return hash;
    }

    /** Returns a copy of the key, which the caller should overwrite after use. */
    public byte[] key() {
        return key.clone();
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Encryption that
                && cipher.equals(that.cipher)
                && hash.equals(that.hash)
                && Arrays.equals(key, that.key);
    }

    /** Returns a hash code that does not depend on the key. */
    @Override
    public int hashCode() {
        return 31 * cipher.hashCode() + hash.hashCode();
    }

    @Override
    public String toString() {
        return cipher + "/" + hash;
    }
}

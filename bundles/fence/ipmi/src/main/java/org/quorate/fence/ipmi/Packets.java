package org.quorate.fence.ipmi;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.SecretKeySpec;
import org.jspecify.annotations.Nullable;

/**
 * Packets of RMCP+ (chapter 13).
 * <pre>
 * | 06 00 ff 07 | 06 | type u8 | session u32 | sequence u32 | bytes u16 | payload |
 * once there are keys: | ff ... | number of ff u8 | 07 | sum over all from the second 06 on |
 * </pre>
 * Little endian. The payload is then an initialisation vector and what AES makes of it.
 */
final class Packets {
    private static final byte[] HEADER = {6, 0, (byte) 0xff, 7};
    private static final int RMCP_PLUS = 6;
    private static final int FIXED_BYTES = HEADER.length + 12;
    private static final int NEXT_HEADER = 7;
    private static final int SECRET = 0xc0;
    private static final int TYPES = 0x3f;
    private static final int BLOCK = 16;
    private static final int WORD = 4;

    /** Length of the constants from which K1 and K2 are derived, for every cipher suite (section 13.32). */
    private static final int KEY_CONSTANT_BYTES = 20;

    private final SecureRandom random = new SecureRandom();
    private int session;
    private int sequence;
    private @Nullable Keys keys;

    private record Keys(Suite suite, byte[] integrity, byte[] secret) {}

    /**
     * From now on all is signed and encrypted.
     *
     * @param to the other side's number of the session
     * @param sessionKey of which the keys are made
     */
    void secure(int to, Suite suite, byte[] sessionKey) {
        session = to;
        keys = new Keys(
                suite,
                suite.sum(sessionKey, repeated(1, KEY_CONSTANT_BYTES)),
                Arrays.copyOf(suite.sum(sessionKey, repeated(2, KEY_CONSTANT_BYTES)), BLOCK));
    }

    private static byte[] repeated(int value, int times) {
        var bytes = new byte[times];
        Arrays.fill(bytes, (byte) value);
        return bytes;
    }

    byte[] encode(int type, byte[] content) {
        var secured = keys;
        var payload = secured == null ? content : encrypt(content, secured.secret());
        int padding = Math.floorMod(-(12 + payload.length + 2), WORD);
        var out = ByteBuffer.allocate(FIXED_BYTES + payload.length + padding + 2 + BLOCK)
                .order(ByteOrder.LITTLE_ENDIAN);
        out.put(HEADER).put((byte) RMCP_PLUS);
        out.put((byte) (secured == null ? type : type | SECRET)).putInt(session);
        out.putInt(secured == null ? 0 : ++sequence);
        out.putShort((short) payload.length).put(payload);
        if (secured != null) {
            out.put(repeated(0xff, padding)).put((byte) padding).put((byte) NEXT_HEADER);
            var signed = Arrays.copyOfRange(out.array(), HEADER.length, out.position());
            out.put(secured.suite().sum(secured.integrity(), signed), 0, secured.suite().tagBytes);
        }
        return Arrays.copyOf(out.array(), out.position());
    }

    /** The content of an answer of that type; empty if it is another one, or not from who has the keys. */
    Optional<byte[]> decode(int type, byte[] packet) {
        if (packet.length < FIXED_BYTES || !Arrays.equals(HEADER, 0, WORD, packet, 0, WORD)) {
            return Optional.empty();
        }
        var in = ByteBuffer.wrap(packet).order(ByteOrder.LITTLE_ENDIAN);
        int bytes = Short.toUnsignedInt(in.getShort(FIXED_BYTES - 2));
        if (packet[HEADER.length] != RMCP_PLUS
                || (packet[HEADER.length + 1] & TYPES) != type
                || bytes > packet.length - FIXED_BYTES) {
            return Optional.empty();
        }
        var payload = Arrays.copyOfRange(packet, FIXED_BYTES, FIXED_BYTES + bytes);
        var secured = keys;
        if (secured == null) {
            return Optional.of(payload);
        }
        int end = packet.length - secured.suite().tagBytes;
        if (end < FIXED_BYTES + bytes) {
            return Optional.empty();
        }
        var sum = secured.suite().sum(secured.integrity(), Arrays.copyOfRange(packet, HEADER.length, end));
        var tag = Arrays.copyOfRange(packet, end, packet.length);
        return MessageDigest.isEqual(Arrays.copyOf(sum, tag.length), tag)
                ? decrypt(payload, secured.secret())
                : Optional.empty();
    }

    private byte[] encrypt(byte[] content, byte[] key) {
        int padding = Math.floorMod(-(content.length + 1), BLOCK);
        var plain = Arrays.copyOf(content, content.length + padding + 1);
        for (int i = 1; i <= padding; i++) {
            plain[content.length + i - 1] = (byte) i;
        }
        plain[plain.length - 1] = (byte) padding;
        var vector = new byte[BLOCK];
        random.nextBytes(vector);
        try {
            var secret = cipher(Cipher.ENCRYPT_MODE, key, vector).doFinal(plain);
            return ByteBuffer.allocate(BLOCK + secret.length)
                    .put(vector)
                    .put(secret)
                    .array();
        } catch (GeneralSecurityException e) {
            throw new AssertionError("every Java platform has AES", e);
        }
    }

    private static Optional<byte[]> decrypt(byte[] payload, byte[] key) {
        try {
            var vector = Arrays.copyOf(payload, BLOCK);
            var plain = cipher(Cipher.DECRYPT_MODE, key, vector)
                    .doFinal(payload, BLOCK, Math.max(0, payload.length - BLOCK));
            int length = plain.length == 0 ? -1 : plain.length - 1 - Byte.toUnsignedInt(plain[plain.length - 1]);
            return length < 0 ? Optional.empty() : Optional.of(Arrays.copyOf(plain, length));
        } catch (GeneralSecurityException | IllegalArgumentException e) {
            return Optional.empty(); // signed, and yet no whole blocks
        }
    }

    private static Cipher cipher(int mode, byte[] key, byte[] vector) throws GeneralSecurityException {
        var cipher = Cipher.getInstance("AES/CBC/NoPadding");
        cipher.init(mode, new SecretKeySpec(key, "AES"), new IvParameterSpec(vector));
        return cipher;
    }
}

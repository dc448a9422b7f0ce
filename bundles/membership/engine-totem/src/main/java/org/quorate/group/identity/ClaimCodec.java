package org.quorate.group.identity;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;
import org.quorate.totem.identity.Claim;
import org.quorate.totem.identity.Claim.Standing;

/**
 * A claim as the payload of an Ethernet frame, all fields big-endian. Not thread safe.
 *
 * <pre>
 * | magic "Qid1", 32 bits | node ID, 32 bits | standing, 8 bits | process, 64 bits | age in ms, 64 bits | against, 64 bits |
 * | HMAC-SHA-256 of these fields and of the link's IP address and port, 256 bits |
 * </pre>
 */
final class ClaimCodec {
    /** IEEE 802's first EtherType for local use. */
    static final int ETHER_TYPE = 0x88B5;

    private static final int MAGIC = 0x51_69_64_31;
    private static final int FIELD_BYTES = 33;
    private static final int BYTES = FIELD_BYTES + 32;
    private static final String ALGORITHM = "HmacSHA256";

    private final int nodeId;
    private final Mac mac;

    /** Derives a key that is valid for nothing but claims. The cluster key is empty if the ring has none. */
    ClaimCodec(int nodeId, String cluster, byte[] clusterKey) {
        this.nodeId = nodeId;
        try {
            mac = Mac.getInstance(ALGORITHM);
            mac.init(new SecretKeySpec(("quorate identity " + cluster).getBytes(StandardCharsets.UTF_8), ALGORITHM));
            mac.init(new SecretKeySpec(mac.doFinal(clusterKey), ALGORITHM));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has " + ALGORITHM, e);
        }
    }

    byte[] encode(Claim claim, InetSocketAddress link) {
        var out = ByteBuffer.allocate(BYTES)
                .putInt(MAGIC)
                .putInt(nodeId)
                .put((byte) claim.standing().ordinal())
                .putLong(claim.process())
                .putLong(claim.ageMillis())
                .putLong(claim.against());
        return out.put(sign(out.array(), link)).array();
    }

    /** Returns nothing unless the payload is an authentic claim to this node and link address. Ignores padding. */
    Optional<Claim> decode(byte[] payload, InetSocketAddress link) {
        var in = ByteBuffer.wrap(payload);
        if (payload.length < BYTES
                || in.getInt() != MAGIC
                || in.getInt() != nodeId
                || !MessageDigest.isEqual(sign(payload, link), Arrays.copyOfRange(payload, FIELD_BYTES, BYTES))) {
            return Optional.empty();
        }
        int standing = Byte.toUnsignedInt(in.get());
        long process = in.getLong();
        return standing >= Standing.values().length || process == 0
                ? Optional.empty()
                : Optional.of(new Claim(process, Standing.values()[standing], in.getLong(), in.getLong()));
    }

    private byte[] sign(byte[] payload, InetSocketAddress link) {
        mac.update(payload, 0, FIELD_BYTES);
        mac.update(link.getAddress().getAddress());
        return mac.doFinal(
                ByteBuffer.allocate(Integer.BYTES).putInt(link.getPort()).array());
    }
}

package org.quorate.group.identity;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.quorate.totem.identity.Claim;

class ClaimCodecTest {
    private static final byte[] KEY = {1, 2, 3};
    private static final InetSocketAddress LINK = link("10.10.10.2", 5405);
    private static final Claim CLAIM = new Claim(-2, Claim.Standing.ESTABLISHED, 1000, 7);

    private final ClaimCodec codec = new ClaimCodec(2, "site", KEY);
    private final byte[] payload = codec.encode(CLAIM, LINK);

    private static InetSocketAddress link(String address, int port) {
        return new InetSocketAddress(InetAddress.ofLiteral(address), port);
    }

    @Test
    void aClaimHasTheDocumentedLayoutAndMayBePadded() {
        assertThat(HexFormat.of().formatHex(payload))
                .startsWith(
                        "51696431" + "00000002" + "03" + "fffffffffffffffe" + "00000000000003e8" + "0000000000000007");
        assertThat(codec.decode(Arrays.copyOf(payload, 100), LINK)).contains(CLAIM);
    }

    @Test
    void claimsToAnotherIdentityAreIgnored() {
        assertThat(new ClaimCodec(3, "site", KEY).decode(payload, LINK)).isEmpty();
        assertThat(new ClaimCodec(2, "other", KEY).decode(payload, LINK)).isEmpty();
        assertThat(new ClaimCodec(2, "site", new byte[0]).decode(payload, LINK)).isEmpty();
        assertThat(codec.decode(payload, link("10.10.10.3", 5405))).isEmpty();
        assertThat(codec.decode(payload, link("10.10.10.2", 5406))).isEmpty();
    }

    @Test
    void changedAndTruncatedClaimsAreIgnored() {
        for (int i = 0; i < payload.length; i++) {
            var changed = payload.clone();
            changed[i] ^= 1;
            assertThat(codec.decode(changed, LINK)).isEmpty();
            assertThat(codec.decode(Arrays.copyOf(payload, i), LINK)).isEmpty();
        }
    }
}

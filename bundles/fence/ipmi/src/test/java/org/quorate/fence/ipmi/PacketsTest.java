package org.quorate.fence.ipmi;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PacketsTest {
    private static final int TYPE = 0;

    private static Packets secured(Suite suite, int key) {
        var packets = new Packets();
        var bytes = new byte[suite.sumBytes];
        Arrays.fill(bytes, (byte) key);
        packets.secure(0x01020304, suite, bytes);
        return packets;
    }

    /** The session key and the first encrypted request, as {@code ipmitool -vvvvv -I lanplus -C 17} printed them. */
    @Test
    void aPacketOfIpmitoolWithCipherSuite17IsDecrypted() {
        var hex = HexFormat.of();
        var packets = new Packets();
        packets.secure(
                0, Suite.SHA256, hex.parseHex("8e0feacfb5bc1980dd4a199ad74a413746aef516d6acc042bd86ba1d75d3807c"));
        var packet = hex.parseHex("0600ff0706c0b637e9f80300000020003163d4439257b3916354ba098f910915"
                + "048cb6805304a5d45c6019abdfdf8834ffff0207379349c7afb7df3a8021d1dcc4b82b11");
        assertThat(packets.decode(TYPE, packet))
                .hasValueSatisfying(request -> assertThat(request)
                        .as("Set Session Privilege Level: administrator")
                        .containsSequence(0x3b, 4));
    }

    @ParameterizedTest
    @EnumSource
    void whatWasEncryptedIsReadByWhoHasTheKeyOnly(Suite suite) {
        var here = secured(suite, 1);
        for (int length = 0; length < 40; length++) {
            var content = new byte[length];
            Arrays.fill(content, (byte) 0x5a);
            var packet = here.encode(TYPE, content);
            assertThat(secured(suite, 1).decode(TYPE, packet)).contains(content);
            assertThat(secured(suite, 2).decode(TYPE, packet)).isEmpty();
            assertThat(secured(suite, 1).decode(TYPE + 1, packet)).isEmpty();
        }
    }

    @ParameterizedTest
    @EnumSource
    void aPacketThatWasChangedOrCutIsNone(Suite suite) {
        var packet = secured(suite, 1).encode(TYPE, new byte[] {1, 2, 3});
        var reader = secured(suite, 1);
        for (int at = 0; at < packet.length; at++) {
            var changed = packet.clone();
            changed[at] ^= 0x10;
            assertThat(reader.decode(TYPE, changed)).as("changed at " + at).isEmpty();
            assertThat(reader.decode(TYPE, Arrays.copyOf(packet, at)))
                    .as("cut at " + at)
                    .isEmpty();
        }
    }
}

package org.quorate.link;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Arrays;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;
import org.quorate.link.crypto.CryptoCipher;
import org.quorate.link.crypto.CryptoHash;
import org.quorate.link.crypto.CryptoKey;
import org.quorate.link.crypto.CryptoSettings;

/** Nodes 1 and 2 are a cluster of which node 3 was a member, and it does not know that it is none any more. */
class StrangerTest {
    private final SimulatedNetwork net = new SimulatedNetwork(1, 1);

    private void start(CryptoSettings ofMembers, CryptoSettings ofStranger) {
        for (int member = 1; member <= 2; member++) {
            net.start(net.settings(member, 1, 2).with(ofMembers)).toStrangers = OptionalLong.of(7);
        }
        net.start(net.settings(3, 1, 2, 3).with(ofStranger));
        net.advanceMillis(2000);
    }

    private static CryptoSettings key(int fill) {
        var bytes = new byte[128];
        Arrays.fill(bytes, (byte) fill);
        return new CryptoSettings(CryptoCipher.AES256, CryptoHash.SHA256, CryptoKey.of(bytes));
    }

    @Test
    void whoHasTheKeyIsToldSeveralTimesThatItIsNotListed() {
        start(key(1), key(1));
        assertThat(net.node(1).strangers).containsExactly(3);
        assertThat(net.node(3).strangerTo).contains("1 since 7", "2 since 7").hasSizeBetween(10, 40);
        assertThat(net.node(3).isConnected()).isFalse();
        assertThat(net.node(1).drops).containsOnlyKeys(Drop.UNLISTED);
    }

    @Test
    void anAnswerThatWasRecordedIsNotBelieved() {
        start(key(1), key(1));
        int told = net.node(3).strangerTo.size();
        net.sent.stream()
                .filter(sent -> sent.to() == 3)
                .forEach(sent -> net.inject(net.node(3), 0, SimulatedNetwork.address(0, sent.from()), sent.bytes()));
        assertThat(net.node(3).strangerTo).hasSize(told);
        assertThat(net.node(3).drops.get(Drop.UNASKED)).isPositive();
    }

    @Test
    void whoHasAnotherKeyIsNotNoticed() {
        start(key(1), key(2));
        assertThat(net.node(1).strangers).isEmpty();
        assertThat(net.node(3).strangerTo).isEmpty();
    }

    @Test
    void withoutAKeyAStrangerIsNoticedAndNotAnswered() {
        start(CryptoSettings.NONE, CryptoSettings.NONE);
        assertThat(net.node(1).strangers).containsExactly(3);
        assertThat(net.node(3).strangerTo).isEmpty();
    }
}

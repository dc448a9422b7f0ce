package org.quorate.config.catchup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quorate.config.catchup.Configurations.node;
import static org.quorate.config.catchup.Configurations.offer;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.config.ClusterConfig;

class OfferTest {
    private static final String OTHER = node("n1", 1, "127.0.0.1");
    private static final String BOTH = OTHER + node("n3", 3, "127.0.0.3");
    private static final ClusterConfig OWN = Configurations.parse(5, BOTH);

    @Test
    void theNewestFileWinsInAColdStart() {
        assertThat(Offer.choose(OWN, List.of(offer(false, 9, BOTH), offer(false, 7, BOTH))))
                .contains(offer(false, 9, BOTH));
        assertThat(Offer.choose(OWN, List.of(offer(false, 5, BOTH), Offer.NOTHING)))
                .isEmpty();
    }

    @Test
    void aQuorateNodeOverrulesAHigherVersion() {
        assertThat(Offer.choose(OWN, List.of(offer(false, 9, BOTH), offer(true, 6, BOTH))))
                .contains(offer(true, 6, BOTH));
        assertThat(Offer.choose(OWN, List.of(offer(false, 9, BOTH), offer(true, 5, BOTH))))
                .isEmpty();
    }

    @Test
    void aRemovalNeedsAllQuorateNodes() {
        assertThat(Offer.confirmRemoval(OWN, "n3", List.of(offer(true, 6, OTHER), offer(false, 5, BOTH))))
                .isTrue();
        assertThat(Offer.confirmRemoval(OWN, "n3", List.of(offer(false, 6, OTHER))))
                .isFalse();
        assertThat(Offer.confirmRemoval(OWN, "n3", List.of(offer(true, 6, OTHER), offer(true, 5, BOTH))))
                .isFalse();
        assertThat(Offer.confirmRemoval(OWN, "n3", List.of(offer(true, 4, OTHER))))
                .as("it is being added")
                .isFalse();
    }
}

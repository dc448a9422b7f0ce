package org.quorate.config.replicated;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.quorate.quorum.QuorumStatus;
import org.quorate.ring.RingId;

class NewcomersTest {
    @Test
    void noNodeAdmitsOthersBeforeTheFirstRing() {
        assertThat(Newcomers.isLowestQuorateMember(withoutProvider(List.of()))).isFalse();
        assertThat(Newcomers.isLowestQuorateMember(
                        withoutProvider(List.of(new QuorumStatus.Node(1, 1, "n1", "127.0.0.1")))))
                .isTrue();
    }

    private static QuorumStatus withoutProvider(List<QuorumStatus.Node> members) {
        return new QuorumStatus(QuorumStatus.NO_PROVIDER, 1, RingId.NONE, true, 0, 0, 0, 0, Set.of(), members);
    }
}

package org.quorate.fence.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FenceLimit;
import org.quorate.fence.FencePath;

class CommandTextTest {
    private static List<FencePath> probed(String problem) {
        var look = new FencePath.Look(Instant.EPOCH, FencePath.Power.UNKNOWN, problem);
        return List.of(new FencePath("n2", 1, "pdu", "fence_dummy", Optional.of(look)));
    }

    @Test
    void checkFailsForAnUnknownNodeAndStillListsTheDevices() throws Exception {
        assertThatThrownBy(() -> FenceOperations.requireKnownNodes(probed("unknown node n2; known nodes: n1")))
                .hasMessageContainingAll("fence_dummy", "unknown node n2", "not in the cluster");
        assertThat(FenceOperations.requireKnownNodes(probed("unreachable"))).hasSize(1);
    }

    @Test
    void resumeSaysWhenHaRetries() {
        assertThat(AdministrationText.resumed(new FenceLimit(2, Duration.ofMinutes(10), List.of(), "")))
                .contains("0 of 2", "HA retries a refused fence within 30 s");
    }
}

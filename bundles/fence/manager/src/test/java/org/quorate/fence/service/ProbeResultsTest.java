package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FencePath.Look;
import org.quorate.fence.FencePath.Power;

class ProbeResultsTest {
    private final List<String> listener = new ArrayList<>();
    private final ProbeResults probes = new ProbeResults((level, text) -> listener.add(level + " " + text));

    @Test
    void aDeviceThatStopsWorkingIsToldOnceAndSoIsThatItWorksAgain() {
        probes.put("n1", "ipmi", new Look(Instant.EPOCH, Power.ON, ""));
        probes.put("n1", "ipmi", new Look(Instant.EPOCH, Power.UNKNOWN, "wrong password"));
        probes.put("n1", "ipmi", new Look(Instant.EPOCH, Power.UNKNOWN, "wrong password"));
        probes.put("n1", "ipmi", new Look(Instant.EPOCH, Power.ON, ""));
        assertThat(listener)
                .containsExactly(
                        "ERROR device ipmi is unable to fence node n1: wrong password",
                        "INFO node n1 can be fenced by ipmi again");
        assertThat(probes.last("n1", "ipmi")).get().hasFieldOrPropertyWithValue("power", Power.ON);
        assertThat(probes.last("n2", "ipmi")).isEmpty();
    }
}

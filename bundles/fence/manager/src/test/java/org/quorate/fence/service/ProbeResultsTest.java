package org.quorate.fence.service;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.fence.FencePath.Power;

class LooksTest {
    private final List<String> news = new ArrayList<>();
    private final Looks looks = new Looks((level, text) -> news.add(level + " " + text));

    @Test
    void aDeviceThatStopsWorkingIsToldOnceAndSoIsThatItWorksAgain() {
        looks.put("n1", "ipmi", Power.ON, "");
        looks.put("n1", "ipmi", Power.UNKNOWN, "wrong password");
        looks.put("n1", "ipmi", Power.UNKNOWN, "wrong password");
        looks.put("n1", "ipmi", Power.ON, "");
        assertThat(news)
                .containsExactly(
                        "ERROR node n1 could not be fenced by ipmi: wrong password",
                        "INFO node n1 can be fenced by ipmi again");
        assertThat(looks.last("n1", "ipmi")).get().hasFieldOrPropertyWithValue("power", Power.ON);
        assertThat(looks.last("n2", "ipmi")).isEmpty();
    }
}

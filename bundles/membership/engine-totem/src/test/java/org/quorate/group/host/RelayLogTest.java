package org.quorate.group.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class RelayLogTest {
    private static final SortedMap<Integer, Integer> NONE = Collections.emptySortedMap();
    private static final SortedMap<Integer, Integer> TO_3_BY_2 = new TreeMap<>(Map.of(3, 2));

    private final List<Runnable> later = new ArrayList<>();
    private final List<String> log = new ArrayList<>();
    private final RelayLog relayLog =
            new RelayLog((_, task) -> later.add(task), (level, text) -> log.add(level + " " + text));

    private void aMomentPasses() {
        List.copyOf(later).forEach(Runnable::run);
        later.clear();
    }

    @Test
    void aLinkThatIsGoneIsToldOnceAndSoIsItsReturn() {
        relayLog.changed(TO_3_BY_2);
        aMomentPasses();
        relayLog.changed(NONE);
        relayLog.changed(TO_3_BY_2);
        aMomentPasses();
        assertThat(log)
                .containsExactly(
                        "WARNING node 3 does not receive from this node; its frames are relayed through node 2");
        relayLog.changed(NONE);
        aMomentPasses();
        assertThat(log).hasSize(2).last().isEqualTo("INFO all nodes are reached directly");
    }

    @Test
    void whoHasJustComeIsNoNews() {
        relayLog.changed(TO_3_BY_2);
        relayLog.changed(NONE);
        aMomentPasses();
        assertThat(log).isEmpty();
    }

    @Test
    void theTimerOfOneRouteDoesNotLogALaterOne() {
        relayLog.changed(TO_3_BY_2);
        relayLog.changed(new TreeMap<>(Map.of(4, 2)));
        later.removeFirst().run();
        assertThat(log).isEmpty();
        aMomentPasses();
        assertThat(log).singleElement().asString().startsWith("WARNING node 4");
    }
}

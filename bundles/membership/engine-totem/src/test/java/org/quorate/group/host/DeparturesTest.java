package org.quorate.group.host;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DeparturesTest {
    private final Departures departures = new Departures();
    private final List<String> done = new ArrayList<>();

    @Test
    void nobodyWaitsWhileNothingIsKeptBack() {
        departures.await(() -> done.add("a"));
        assertThat(done).containsExactly("a");
    }

    @Test
    void whoWaitsForWhatIsKeptBackHearsInOrderWhenItHasLeft() {
        departures.keptBack(true);
        departures.await(() -> done.add("a"));
        departures.await(() -> done.add("b"));
        departures.runDue();
        assertThat(done).isEmpty();
        departures.keptBack(false);
        departures.runDue();
        assertThat(done).containsExactly("a", "b");
    }
}

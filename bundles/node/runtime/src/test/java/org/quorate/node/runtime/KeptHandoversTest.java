package org.quorate.node.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.node.Handovers.Handover;

class KeptHandoversTest {
    private final List<Runnable> timers = new ArrayList<>();
    private final List<String> released = new ArrayList<>();
    private boolean stopping;
    private final KeptHandovers handovers = new KeptHandovers(() -> stopping, _ -> timers::add);

    @Test
    void whatIsTakenIsNotReleased() {
        var left = leave("a");
        assertThat(handovers.take("name")).containsSame(left);
        timers.forEach(Runnable::run);
        handovers.close();
        assertThat(released).isEmpty();
    }

    @Test
    void whatNobodyTakesInTimeIsReleased() {
        leave("a");
        timers.forEach(Runnable::run);
        assertThat(released).containsExactly("a");
        assertThat(handovers.take("name")).isEmpty();
    }

    @Test
    void aSecondOneReplacesTheFirstAndHasItsOwnTime() {
        leave("a");
        var second = leave("b");
        timers.getFirst().run();
        assertThat(released).containsExactly("a");
        assertThat(handovers.take("name")).containsSame(second);
    }

    @Test
    void aNodeThatStopsKeepsNothing() {
        stopping = true;
        leave("a");
        assertThat(released).containsExactly("a");
    }

    @Test
    void nothingOutlivesTheService() {
        leave("a");
        handovers.close();
        assertThat(released).containsExactly("a");
        leave("b");
        assertThat(released).containsExactly("a", "b");
    }

    private Handover leave(String what) {
        var handover = new Handover(List.of(what), () -> released.add(what));
        handovers.leave("name", handover, Duration.ofSeconds(5));
        return handover;
    }
}

package org.quorate.support;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OverlappingTest {
    @Test
    void queriesThatHangDoNotKeepLaterOnesFromBeginning() throws Exception {
        var begun = new CountDownLatch(3);
        var results = Overlapping.map(List.of("a", "b", "c"), name -> {
            begun.countDown();
            return begun.await(60, TimeUnit.SECONDS) ? name : "timeout";
        });
        assertThat(results).containsExactly("a", "b", "c");
    }

    @Test
    void aFailureReachesTheCaller() {
        assertThatThrownBy(() -> Overlapping.map(List.of("1", "x"), Integer::valueOf))
                .isInstanceOf(NumberFormatException.class);
    }
}

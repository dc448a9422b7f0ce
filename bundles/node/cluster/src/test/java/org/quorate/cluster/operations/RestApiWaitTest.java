package org.quorate.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class RestApiWaitTest {
    private static final Duration LONG = Duration.ofSeconds(30);

    @Test
    void waitsForAnApiThatIsStarting() throws Exception {
        var calls = new AtomicInteger();
        String service = new RestApiWait("127.0.0.1:8006", () -> true, LONG)
                .await(() -> calls.incrementAndGet() < 2 ? null : "ready");
        assertThat(service).isEqualTo("ready");
    }

    @Test
    void namesTheMissingOption() {
        assertThatThrownBy(() -> new RestApiWait(null, () -> true, LONG).await(() -> null))
                .hasMessageContaining("start it with 'quorate node --rest 8006'");
    }

    @Test
    void explainsAMachineWithOnlyLoopbackAddresses() {
        for (var listen : List.of("8007", "0.0.0.0:8007", "[::]:8007")) {
            assertThatThrownBy(() -> new RestApiWait(listen, () -> true, LONG).await(() -> null))
                    .hasMessageContainingAll("only loopback addresses", "--rest 127.0.0.1:8007");
        }
    }

    @Test
    void givesUpAfterTheTimeout() {
        assertThatThrownBy(() -> new RestApiWait("8006", () -> false, Duration.ZERO).await(() -> null))
                .hasMessageContaining("(--rest 8006) is not ready after 0 s");
    }
}

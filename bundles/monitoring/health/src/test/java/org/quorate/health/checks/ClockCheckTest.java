package org.quorate.health.checks;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.quorate.status.ClusterStatus;
import org.quorate.status.NodeValues;

class ClockCheckTest {
    private static final long EPOCH_MILLIS = 1_800_000_000_000L;

    private final Map<Integer, byte[]> published = new HashMap<>();
    private final long[] offsetMillis = new long[4];
    private final List<ClockCheck> checks =
            IntStream.rangeClosed(1, 3).mapToObj(this::node).toList();
    private long millis;

    private ClockCheck node(int id) {
        var nodes = IntStream.rangeClosed(1, 3)
                .mapToObj(each -> new NodeValues(each, "n" + each, true, Optional.empty(), new TreeMap<>()))
                .toList();
        var status = (ClusterStatus) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {ClusterStatus.class},
                (_, method, arguments) -> switch (method.getName()) {
                    case "put" -> published.put(id, (byte[]) arguments[1]);
                    case "value" -> Optional.ofNullable(published.get((Integer) arguments[0]));
                    default -> nodes;
                });
        return new ClockCheck(status, () -> id, () -> EPOCH_MILLIS + millis + offsetMillis[id]);
    }

    /** Runs the checks of some nodes every two seconds, and returns the findings of each round. */
    private List<String> run(int seconds, int... nodes) {
        return IntStream.range(0, seconds / 2)
                .mapToObj(_ -> {
                    millis += 2000;
                    var findings = new TreeSet<String>();
                    for (int id : nodes) {
                        checks.get(id - 1)
                                .check(Duration.ofMillis(millis).toNanos())
                                .forEach(found ->
                                        findings.add("n" + id + " " + found.severity() + " " + found.message()));
                    }
                    return String.join("; ", findings);
                })
                .toList();
    }

    @Test
    void aClockThatIsBehindIsReportedSteadilyUntilItIsCorrected() {
        offsetMillis[2] = -4000;
        run(4, 1, 2, 3);
        assertThat(run(120, 1, 2, 3)).containsOnly("n2 WARNING the clock is behind that of n1, n3 by more than 1 s");
        offsetMillis[2] = 0;
        assertThat(run(40, 1, 2, 3).getLast()).isEmpty();
    }

    @Test
    void aDifferenceThatBreaksTicketsIsCriticalWithoutAlternating() {
        offsetMillis[1] = 303_000;
        assertThat(run(120, 1, 2))
                .containsOnly("n2 CRITICAL the clock is behind that of n1 by more than 5 minutes,"
                        + " so tickets issued there are refused");
    }

    @Test
    void smallDifferencesPausesAndInvalidValuesAreNotReported() {
        offsetMillis[1] = 900;
        assertThat(run(20, 1, 2, 3)).containsOnly("");
        published.put(3, "99999999999999999999".getBytes(US_ASCII));
        assertThat(run(600, 2)).containsOnly("");
        assertThat(run(20, 1, 2, 3)).containsOnly("");
    }
}

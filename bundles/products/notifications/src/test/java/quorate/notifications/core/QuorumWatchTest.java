package quorate.notifications.core;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class QuorumWatchTest {
    private static final Policy POLICY = new Policy(15_000, 0, 1, 1);

    private final QuorumWatch watch = new QuorumWatch("n2");

    private Optional<String> at(long second, boolean quorate, Map<String, QuorumWatch.Claim> peers) {
        return watch.observe(quorate, peers, POLICY, second * 1000)
                .map(outage -> outage.message("").title());
    }

    @Test
    void anOrdinaryStartIsSilentAndABriefLossIsReported() {
        assertThat(at(0, false, Map.of())).isEmpty();
        assertThat(at(200, true, Map.of())).isEmpty();
        assertThat(at(400, false, Map.of())).isEmpty();
        assertThat(at(402, true, Map.of())).isEmpty();
        var message =
                watch.observe(true, Map.of(), POLICY, 415_000).orElseThrow().message("");
        assertThat(message.title()).isEqualTo("quorum lost on n2, and regained");
        assertThat(message.text()).startsWith("Quorum has returned on n2, after 2 s.");
    }

    @Test
    void aStartWithoutQuorumIsReportedOnce() {
        at(0, false, Map.of());
        assertThat(at(300, false, Map.of())).contains("no quorum after the start of n2");
        assertThat(at(9000, false, Map.of())).isEmpty();
    }

    @Test
    void theNextNodeReportsIfTheFirstHangs() {
        var hung = Map.of("n1", new QuorumWatch.Claim("n1 0", false, Set.of()));
        at(0, true, Map.of());
        at(1, false, hung);
        assertThat(at(45, false, hung)).isEmpty();
        assertThat(at(46, false, hung)).contains("quorum lost on n1, n2");
    }
}

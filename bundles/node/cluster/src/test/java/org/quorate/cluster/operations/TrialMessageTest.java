package org.quorate.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class TrialMessageTest {
    @Test
    void aTrialIsReportedAsLoadedWithWhatIsStillMissing() {
        var lines = ConfigChangeOperations.trialStarted("version 7", "35s", List.of("the ring has not switched"));
        assertThat(String.join("\n", lines))
                .contains("version 7 is loaded", "35s", "not ready to confirm yet: the ring has not switched")
                .doesNotContain("applied");
    }
}

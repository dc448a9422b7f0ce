package org.quorate.cluster.operations;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.quorate.config.plan.Plan;

class PlanReportTest {
    @Test
    void aVersionThatIsNotHigherIsReportedWithTheWarningsOfTheFile() {
        assertThat(PlanReport.of(new Plan(3, 3, List.of()), List.of("f:3: odd")).text())
                .contains(
                        "warning: f:3: odd\n",
                        "will ignore this file, because its config_version is not higher than 3");
        assertThat(PlanReport.of(new Plan(3, -1, List.of()), List.of()).warnings())
                .isEmpty();
    }
}

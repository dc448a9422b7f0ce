package org.quorate.plugin.kit;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.plugin.kit.FakeAgent.Bug;
import org.quorate.spi.fence.FenceAgent;

/** A correct agent passes the inherited tests, and each of them catches a planted bug. */
class FenceAgentContractTest extends FenceAgentContract {
    private FakeAgent agent = new FakeAgent(null);

    @Override
    protected FenceAgent agent() {
        return agent;
    }

    @Override
    protected TestDevice newDevice() {
        return agent.newOutlet();
    }

    @Override
    protected Duration shortTimeout() {
        return Duration.ofMillis(20);
    }

    @Override
    protected Duration tolerance() {
        return agent.has(Bug.IGNORES_TIMEOUT) ? Duration.ZERO : super.tolerance();
    }

    @ParameterizedTest
    @EnumSource
    void aPlantedBugIsCaught(Bug bug) {
        agent = new FakeAgent(bug);
        assertThatThrownBy(() -> Checks.run(this, bug.check))
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining(bug.message)
                .hasMessageNotContaining(FakeAgent.PASSWORD);
    }

    @Test
    void everyCheckHasAPlantedBug() {
        assertThat(Arrays.stream(Bug.values()).map(bug -> bug.check))
                .hasSameElementsAs(Checks.of(FenceAgentContract.class));
    }
}

package org.quorate.ha.manager;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.quorate.spi.ha.ResourceAnswer;
import org.quorate.spi.ha.ResourceAnswer.Failed;
import org.quorate.spi.ha.ResourceAnswer.Remedy;

class LocalStateTest {
    private static final LocalState STOPPED = LocalState.UNKNOWN.probed(new ResourceAnswer.Stopped(), 1);

    @ParameterizedTest
    @EnumSource
    void aFailedStartMayRunUntilAStopSucceeds(Remedy remedy) {
        var failure = new Failed("exit code", remedy);
        var failed = STOPPED.started(failure, 1);
        assertThat(failed.mayRun()).isTrue();
        assertThat(failed.stopped(failure).stopped(failure).report()).contains(new Report.NotStopped("exit code", 2));
        assertThat(failed.stopped(failure).mayRun()).isTrue();
        assertThat(failed.stopped(new ResourceAnswer.Stopped()).mayRun()).isFalse();
    }

    @Test
    void anAgentThatRefusesEveryActionHasStartedNothing() {
        var missing = new Failed("no such agent", Remedy.ELSEWHERE);
        var refused = LocalState.UNKNOWN.probed(missing, 1);
        assertThat(refused.started(missing, 1).stopped(missing).mayRun()).isFalse();
        var timedOut = new Failed("timeout", Remedy.HERE);
        assertThat(refused.started(timedOut, 1).stopped(missing).mayRun()).isTrue();
        assertThat(refused.started(new ResourceAnswer.Running(), 1)
                        .stopped(missing)
                        .mayRun())
                .isTrue();
    }

    @Test
    void anUnfinishedStartOfAnEarlierProcessIsStopped() {
        assertThat(LocalState.UNKNOWN.resumed(new ResourceAnswer.Stopped()).condition())
                .isEqualTo(LocalState.Condition.BROKEN);
    }
}

package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class SendPredictorTest {
    private static final long THOUGHT = 100_000;

    private final SendPredictor predictor = new SendPredictor();
    private long now = 7;

    /** Messages that each have their answer at once, and a thought after it. */
    @BeforeEach
    void getUsedToIt() {
        for (int i = 0; i < 4; i++) {
            say();
            now += THOUGHT;
        }
        say();
    }

    private void say() {
        predictor.submitted(now);
        predictor.tokenPasses(true, false, now);
    }

    @Test
    void whoSpeaksSoonAfterEachAnswerIsExpectedToDoItAgain() {
        now += THOUGHT / 2;
        predictor.tokenPasses(false, false, now);
        assertThat(predictor.isDue(now + THOUGHT / 2 + 1)).isTrue();
        assertThat(predictor.isDue(now + THOUGHT / 2)).as("not yet").isFalse();
    }

    @Test
    void nothingIsExpectedWhileSomethingGoesWithTheToken() {
        assertThat(predictor.isDue(now + 2 * THOUGHT)).isFalse();
    }

    @Test
    void theAnswerIsThereWhenTheTokenSaysThatAllHaveIt() {
        now += THOUGHT;
        predictor.submitted(now);
        predictor.tokenPasses(true, true, now);
        now += THOUGHT;
        predictor.tokenPasses(false, false, now);
        assertThat(predictor.isDue(now + THOUGHT)).isFalse();
        assertThat(predictor.isDue(now + THOUGHT + 1)).isTrue();
    }

    @Test
    void whoeverWasWaitedForInVainHasToBeQuickThreeTimesAgain() {
        predictor.waitExpired();
        for (int i = 1; i <= 3; i++) {
            predictor.tokenPasses(false, false, now);
            assertThat(predictor.isDue(now + 2 * THOUGHT)).isFalse();
            now += THOUGHT;
            say();
        }
        predictor.tokenPasses(false, false, now);
        assertThat(predictor.isDue(now + 2 * THOUGHT)).isTrue();
    }

    @Test
    void whoTakesItsTimeIsNotExpected() {
        now += 3_000_000;
        say();
        predictor.tokenPasses(false, false, now);
        assertThat(predictor.isDue(now + 10_000_000)).isFalse();
    }
}

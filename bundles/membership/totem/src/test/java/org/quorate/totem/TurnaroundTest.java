package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class TurnaroundTest {
    private static final long THOUGHT = 100_000;

    private final Turnaround turnaround = new Turnaround();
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
        turnaround.speaks(now);
        turnaround.passes(true, false, now);
    }

    @Test
    void whoSpeaksSoonAfterEachAnswerIsExpectedToDoItAgain() {
        now += THOUGHT / 2;
        turnaround.passes(false, false, now);
        assertThat(turnaround.isDue(now + THOUGHT / 2 + 1)).isTrue();
        assertThat(turnaround.isDue(now + THOUGHT / 2)).as("not yet").isFalse();
    }

    @Test
    void nothingIsExpectedWhileSomethingGoesWithTheToken() {
        assertThat(turnaround.isDue(now + 2 * THOUGHT)).isFalse();
    }

    @Test
    void theAnswerIsThereWhenTheTokenSaysThatAllHaveIt() {
        now += THOUGHT;
        turnaround.speaks(now);
        turnaround.passes(true, true, now);
        now += THOUGHT;
        turnaround.passes(false, false, now);
        assertThat(turnaround.isDue(now + THOUGHT)).isFalse();
        assertThat(turnaround.isDue(now + THOUGHT + 1)).isTrue();
    }

    @Test
    void whoeverWasWaitedForInVainHasToBeQuickThreeTimesAgain() {
        turnaround.missed();
        for (int i = 1; i <= 3; i++) {
            turnaround.passes(false, false, now);
            assertThat(turnaround.isDue(now + 2 * THOUGHT)).isFalse();
            now += THOUGHT;
            say();
        }
        turnaround.passes(false, false, now);
        assertThat(turnaround.isDue(now + 2 * THOUGHT)).isTrue();
    }

    @Test
    void whoTakesItsTimeIsNotExpected() {
        now += 3_000_000;
        say();
        turnaround.passes(false, false, now);
        assertThat(turnaround.isDue(now + 10_000_000)).isFalse();
    }
}

package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class CompanyTest {
    private static final int PROGRAMS = 4;

    private final Company company = new Company();
    private long now;

    @Test
    void theTokenWaitsForThoseWhoWereAnsweredTogetherIfThatPays() {
        learn(600, 300);
        answerAll();
        for (int spoken = 1; spoken <= PROGRAMS; spoken++) {
            company.speaks(1);
            assertThat(company.isIncomplete(now)).isEqualTo(spoken < PROGRAMS);
        }
    }

    @Test
    void itDoesNotWaitIfThatMakesAnswersLate() {
        learn(300, 600);
        answerAll();
        company.speaks(1);
        assertThat(company.isIncomplete(now)).isFalse();
    }

    @Test
    void whoSpeaksNoMoreIsForgotten() {
        learn(600, 300);
        int vain = 0;
        for (int i = 0; i < 100; i++) {
            answerAll();
            company.speaks(PROGRAMS - 1);
            vain += company.isIncomplete(now) ? 1 : 0;
            company.leaves();
        }
        assertThat(vain).isBetween(1, 40);
    }

    @Test
    void nobodyIsExpectedAfterAWhile() {
        learn(600, 300);
        answerAll();
        now += TimeUnit.MILLISECONDS.toNanos(10);
        company.speaks(1);
        assertThat(company.isIncomplete(now)).isFalse();
    }

    @Test
    void aMachineThatBecomesSlowWhileBothWaysAreTriedDoesNotDecide() {
        answerAll();
        speakTogether(64, 600, 300);
        speakTogether(200, 1800, 900);
        company.speaks(1);
        assertThat(company.isIncomplete(now)).isTrue();
    }

    @Test
    void whoBeginsWhileAnotherWaitsIsWaitedForNextTime() {
        learn(600, 300);
        speakAlone(100);
        company.speaks(1);
        assertThat(company.isIncomplete(now)).isFalse();
        company.leaves();
        company.begins();
        company.answered(now);
        company.speaks(1);
        assertThat(company.isIncomplete(now)).isTrue();
    }

    @Test
    void whoBeginsAfterHisOwnAnswerIsNoCompanyForHimself() {
        learn(600, 300);
        speakAlone(100);
        company.begins();
        company.speaks(1);
        assertThat(company.isIncomplete(now)).isFalse();
    }

    @Test
    void whatWasLearntOfSeveralOutlastsOneThatSpeaksAlone() {
        learn(600, 300);
        speakAlone(100_000);
        company.speaks(PROGRAMS);
        answerAll();
        company.speaks(1);
        assertThat(company.isIncomplete(now)).isTrue();
    }

    /** Answers take so long if the token goes at once, and so long if it waits for all. */
    private void learn(int hurryingMicros, int gatheringMicros) {
        answerAll();
        speakTogether(1000, hurryingMicros, gatheringMicros);
    }

    private void speakTogether(int times, int hurryingMicros, int gatheringMicros) {
        for (int i = 0; i < times; i++) {
            company.speaks(1);
            boolean gathers = company.isIncomplete(now);
            company.speaks(PROGRAMS - 1);
            now += TimeUnit.MICROSECONDS.toNanos(gathers ? gatheringMicros : hurryingMicros);
            company.leaves();
            company.answered(now);
        }
    }

    private void speakAlone(int times) {
        for (int i = 0; i < times; i++) {
            company.speaks(1);
            now += TimeUnit.MICROSECONDS.toNanos(300);
            answerAll();
        }
    }

    private void answerAll() {
        now += 1000;
        company.leaves();
        company.answered(now);
    }
}

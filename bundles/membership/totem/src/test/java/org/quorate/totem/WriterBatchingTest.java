package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class WriterBatchingTest {
    private static final int PROGRAMS = 4;

    private final WriterBatching batching = new WriterBatching();
    private long now;

    @Test
    void theTokenWaitsForThoseWhoWereAnsweredTogetherIfThatPays() {
        learn(600, 300);
        answerAll();
        for (int spoken = 1; spoken <= PROGRAMS; spoken++) {
            batching.submitted(1);
            assertThat(batching.isIncomplete(now)).isEqualTo(spoken < PROGRAMS);
        }
    }

    @Test
    void itDoesNotWaitIfThatMakesAnswersLate() {
        learn(300, 600);
        answerAll();
        batching.submitted(1);
        assertThat(batching.isIncomplete(now)).isFalse();
    }

    @Test
    void whoSpeaksNoMoreIsForgotten() {
        learn(600, 300);
        int vain = 0;
        for (int i = 0; i < 100; i++) {
            answerAll();
            batching.submitted(PROGRAMS - 1);
            vain += batching.isIncomplete(now) ? 1 : 0;
            batching.tokenLeaves();
        }
        assertThat(vain).isBetween(1, 40);
    }

    @Test
    void nobodyIsExpectedAfterAWhile() {
        learn(600, 300);
        answerAll();
        now += TimeUnit.MILLISECONDS.toNanos(10);
        batching.submitted(1);
        assertThat(batching.isIncomplete(now)).isFalse();
    }

    @Test
    void aMachineThatBecomesSlowWhileBothWaysAreTriedDoesNotDecide() {
        answerAll();
        speakTogether(64, 600, 300);
        speakTogether(200, 1800, 900);
        batching.submitted(1);
        assertThat(batching.isIncomplete(now)).isTrue();
    }

    @Test
    void whoBeginsWhileAnotherWaitsIsWaitedForNextTime() {
        learn(600, 300);
        speakAlone(100);
        batching.submitted(1);
        assertThat(batching.isIncomplete(now)).isFalse();
        batching.tokenLeaves();
        batching.writeBegins();
        batching.acknowledged(now);
        batching.submitted(1);
        assertThat(batching.isIncomplete(now)).isTrue();
    }

    @Test
    void whoBeginsAfterHisOwnAnswerIsNoCompanyForHimself() {
        learn(600, 300);
        speakAlone(100);
        batching.writeBegins();
        batching.submitted(1);
        assertThat(batching.isIncomplete(now)).isFalse();
    }

    @Test
    void whatWasLearntOfSeveralOutlastsOneThatSpeaksAlone() {
        learn(600, 300);
        speakAlone(100_000);
        batching.submitted(PROGRAMS);
        answerAll();
        batching.submitted(1);
        assertThat(batching.isIncomplete(now)).isTrue();
    }

    /** Answers take so long if the token goes at once, and so long if it waits for all. */
    private void learn(int hurryingMicros, int gatheringMicros) {
        answerAll();
        speakTogether(1000, hurryingMicros, gatheringMicros);
    }

    private void speakTogether(int times, int hurryingMicros, int gatheringMicros) {
        for (int i = 0; i < times; i++) {
            batching.submitted(1);
            boolean gathers = batching.isIncomplete(now);
            batching.submitted(PROGRAMS - 1);
            now += TimeUnit.MICROSECONDS.toNanos(gathers ? gatheringMicros : hurryingMicros);
            batching.tokenLeaves();
            batching.acknowledged(now);
        }
    }

    private void speakAlone(int times) {
        for (int i = 0; i < times; i++) {
            batching.submitted(1);
            now += TimeUnit.MICROSECONDS.toNanos(300);
            answerAll();
        }
    }

    private void answerAll() {
        now += 1000;
        batching.tokenLeaves();
        batching.acknowledged(now);
    }
}

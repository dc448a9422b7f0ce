package org.quorate.totem;

import java.util.concurrent.TimeUnit;

/**
 * Programs of this node that each wait until all have what they said. Who was answered together says the next thing within a moment, so the
 * token can wait until all of them have spoken again. On few cores that spares rotations which take the processors from those programs; on
 * many, they may be answered sooner without. Which of the two holds is found out by doing both and timing the answers.
 */
final class Company {
    /** After so many answers it is seen how long each took. */
    private static final int TRIAL = 64;

    /** So often each way is tried, in turn, so that a slow spell hits both. The quickest trial counts, as a pause makes them longer only. */
    private static final int TRIALS = 4;

    /** Trials of one way that follow each other: the first is spent on finding the step. */
    private static final int IN_A_ROW = 2;

    /** Trials from one comparison to the next; between, the better way is gone. */
    private static final int ROUND = 256;

    /** The same if the token is not to wait: to be wrong about that costs half of the answers, to try costs little. */
    private static final int HURRIED_ROUND = 64;

    /** Departures of the token after which it is seen who never came in time. */
    private static final int SOME_TIME = 16;

    /** Who has nothing to say for longer is not timed. */
    private static final long MOMENT_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    /** Have spoken since the token left. */
    private int speaking;

    /** Spoke before it left, and have no answer yet. */
    private int waiting;

    /** Have their answer, and are expected to speak again. */
    private int thinking;

    /** The fewest who were thinking when the token went on, and how often it did since that is counted. */
    private int absent = Integer.MAX_VALUE;

    private int departures;

    private boolean gathers;
    private int trial;
    private long hurryingNanos;
    private long gatheringNanos;
    private int answers;
    private long beganNanos;
    private long answeredNanos;

    /** So many said something that all are to have. */
    void speaks(int programs) {
        speaking += programs;
        thinking = Math.max(0, thinking - programs);
    }

    /** The same, if the token has gone on with it already: they are answered with those who spoke before it left. */
    void spoke(int programs) {
        waiting += programs;
        thinking = Math.max(0, thinking - programs);
    }

    /**
     * Somebody begins what he will wait for. If others wait already he is one more than they: programs that take turns at a lock would else be
     * taken for a single one.
     */
    void begins() {
        thinking = waiting > 0 ? Math.max(thinking, 1) : thinking;
    }

    /** The token goes on, with what they said. For whom it has waited many times in vain is gone, or has nothing to say. */
    void leaves() {
        waiting += speaking;
        speaking = 0;
        if (!gathers) {
            return;
        }
        absent = Math.min(absent, thinking);
        departures++;
        if (departures == SOME_TIME) {
            thinking -= absent;
            absent = Integer.MAX_VALUE;
            departures = 0;
        }
    }

    /** All have what was said before the token left. */
    void answered(long now) {
        if (waiting > 0) {
            time(waiting, now);
            thinking += waiting;
            waiting = 0;
        }
    }

    /** The ring is over, and nobody knows who is answered. */
    void forget() {
        speaking = 0;
        waiting = 0;
        thinking = 0;
    }

    /** Whether it pays to wait for others before the token goes on with what was said. */
    boolean isIncomplete(long now) {
        return gathers && speaking > 0 && thinking > 0 && now - answeredNanos < MOMENT_NANOS;
    }

    private void time(int programs, long now) {
        boolean alone = speaking + programs + thinking == 1; // then both ways are the same, and chance would choose
        if (alone || now - answeredNanos > MOMENT_NANOS) {
            answers = 0;
            beganNanos = now;
        } else {
            answers += programs;
        }
        answeredNanos = now;
        if (answers < TRIAL) {
            return;
        }
        long each = (now - beganNanos) / answers;
        boolean compares = trial < 2 * TRIALS;
        if (compares && gathers) {
            gatheringNanos = trial == IN_A_ROW ? each : Math.min(gatheringNanos, each);
        } else if (compares) {
            hurryingNanos = trial == 0 ? each : Math.min(hurryingNanos, each);
        }
        trial = (trial + 1) % (gathers ? ROUND : HURRIED_ROUND);
        gathers = trial < 2 * TRIALS ? trial / IN_A_ROW % 2 == 1 : gatheringNanos < hurryingNanos - hurryingNanos / 16;
        answers = 0;
        beganNanos = now;
    }
}

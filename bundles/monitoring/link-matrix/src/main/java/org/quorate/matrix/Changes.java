package org.quorate.matrix;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import org.quorate.ring.LinkMatrix.Cell;

/** Whether a report is worth telling at once: measures tremble always. */
final class Changes {
    private static final double CLEAR_LOSS = 0.05;
    private static final long CLEAR_NANOS = TimeUnit.MICROSECONDS.toNanos(500);
    private static final int CLEAR_FACTOR = 2;

    private static final int MIN_REFRESH_SECONDS = 30;
    private static final int REFRESH_SECONDS_PER_NODE = 10;

    private Changes() {}

    /**
     * Returns whether to send a report. Every node receives every report, so measurements are sent less often in a larger ring.
     *
     * @param seconds the time since the last report
     */
    static boolean isDue(List<Cell> before, List<Cell> after, int seconds, int nodes) {
        return differ(before, after, Changes::stateDiffers)
                || (seconds >= nodes && matter(before, after))
                || seconds >= Math.max(MIN_REFRESH_SECONDS, REFRESH_SECONDS_PER_NODE * nodes);
    }

    static boolean matter(List<Cell> before, List<Cell> after) {
        return differ(
                before,
                after,
                (a, b) -> stateDiffers(a, b)
                        || Findings.isSlow(a) != Findings.isSlow(b)
                        || lossDiffers(a, b)
                        || timesDiffer(a, b));
    }

    private static boolean differ(List<Cell> before, List<Cell> after, BiPredicate<Cell, Cell> difference) {
        if (before.size() != after.size()) {
            return true;
        }
        for (int i = 0; i < before.size(); i++) {
            if (difference.test(before.get(i), after.get(i))) {
                return true;
            }
        }
        return false;
    }

    private static boolean stateDiffers(Cell before, Cell after) {
        return before.nodeId() != after.nodeId()
                || before.link() != after.link()
                || before.connected() != after.connected()
                || before.measured() != after.measured()
                || before.used() != after.used()
                || before.heard() != after.heard()
                || before.mtuBytes() != after.mtuBytes();
    }

    static boolean lossDiffers(Cell a, Cell b) {
        return Math.abs(a.lossShare() - b.lossShare()) >= CLEAR_LOSS;
    }

    /** By a factor, and by more than any scheduler takes. */
    static boolean timesDiffer(Cell a, Cell b) {
        long least = Math.min(a.roundTripNanos(), b.roundTripNanos());
        long most = Math.max(a.roundTripNanos(), b.roundTripNanos());
        return most > CLEAR_FACTOR * least && most - least > CLEAR_NANOS;
    }
}

package org.quorate.totem;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.quorate.totem.frame.Multicast;

/** Four programs of one node make files in one folder, and the token waits for all of them. */
@Tag("slow")
class WriterBatchingScenarioTest {
    private static final int PROGRAMS = 4;

    /** From one step of a program to its next. */
    private static final int STEP_MICROS = 40;

    private static final int ROTATION_MICROS = 3 * 80;

    private final SimulatedRing cluster = new SimulatedRing(3, 3).startAll();
    private final SimulatedRing.Node node = cluster.node(1);

    /** Of each program that has filled its file: the packet which all are to have; unknown until it is sent. */
    private final List<Integer> awaited = new ArrayList<>();

    private final ArrayDeque<Integer> answeredAt = new ArrayDeque<>();
    private int files;

    /** A token whose time is over takes a message along before it is known that somebody waits for that. */
    @ParameterizedTest
    @ValueSource(ints = {101, 102, 103, 104})
    void theTokenDoesNotWaitForAProgramThatIsNotThere(int lateEvery) {
        cluster.advanceMillis(3000);
        cluster.steady = true;
        cluster.lossRule = (from, to, packet) -> {
            if (SimulatedRing.decoded(packet) instanceof Multicast multicast && from == 1) {
                awaited.replaceAll(seq -> seq == Integer.MAX_VALUE ? multicast.seq() : seq);
            }
            return false;
        };
        for (int i = 0; i < PROGRAMS; i++) {
            answeredAt.add(0);
        }
        work(400_000, Integer.MAX_VALUE);
        int undisturbed = work(400_000, Integer.MAX_VALUE);
        int disturbed = work(400_000, lateEvery);
        assertThat(undisturbed).isGreaterThan(400_000 * PROGRAMS / (2 * ROTATION_MICROS + 2 * PROGRAMS * STEP_MICROS));
        assertThat(disturbed).isGreaterThan(undisturbed * 8 / 10);
    }

    /**
     * The folder is locked from the making of a file until it is filled. Answers how many were.
     *
     * @param lateEvery one of so many files is filled late, while the timers of the node stand still
     */
    private int work(int micros, int lateEvery) {
        int before = files;
        int fillsAt = -1;
        int freeAt = 0;
        boolean making = false;
        for (int now = 1; now <= micros || making; now++) {
            while (!awaited.isEmpty()
                    && awaited.getFirst() <= node.executive.ring().heldByAll()) {
                awaited.removeFirst();
                answeredAt.add(now);
            }
            if (!making && now >= freeAt && !answeredAt.isEmpty()) {
                answeredAt.remove();
                making = true;
                fillsAt = -1;
                node.delivered.clear();
                node.send("make", Sequel.MESSAGE);
            } else if (making && fillsAt < 0 && node.delivered.contains("1:make")) {
                boolean late = (files + 1) % lateEvery == 0;
                fillsAt = now + (late ? 990 : STEP_MICROS);
                if (late) {
                    node.pauseMillis(1);
                }
            } else if (making && now == fillsAt) {
                awaited.add(Integer.MAX_VALUE);
                node.send("fill", Sequel.ANSWER);
                node.on(new RingEvent.Awaited(1));
                making = false;
                freeAt = now + STEP_MICROS;
                files++;
            }
            cluster.advanceMicros(1);
        }
        return files - before;
    }
}

package org.quorate.totem;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.quorate.totem.frame.Heartbeat;

/** Records which members answer during one roll call, and which members each of them misses. Times are the detector's. */
final class RollCall {
    private final List<Integer> others;
    private final long beganNanos;
    private final Map<Integer, Answer> answers = new HashMap<>();
    private int rounds;

    private record Answer(long atNanos, List<Integer> silent) {}

    /** @param others all members except this node */
    RollCall(List<Integer> others, long nowNanos) {
        this.others = others;
        this.beganNanos = nowNanos;
    }

    /** Counts an interval, and returns its number, from 0. */
    int nextRound() {
        return rounds++;
    }

    void received(Heartbeat heartbeat, long nowNanos) {
        answers.put(heartbeat.sender(), new Answer(nowNanos, heartbeat.silent()));
    }

    /** Returns the members that have not answered for that long. */
    List<Integer> silent(long minimumNanos, long nowNanos) {
        return others.stream()
                .filter(node -> silenceNanos(node, nowNanos) >= minimumNanos)
                .toList();
    }

    /** Returns the time since a member's last answer, or since the roll call began. */
    long silenceNanos(int node, long nowNanos) {
        var answer = answers.get(node);
        return nowNanos - (answer == null ? beganNanos : answer.atNanos());
    }

    /** Returns whether every other member's last answer lists all these members as silent. */
    boolean confirms(List<Integer> silent) {
        return others.stream().filter(node -> !silent.contains(node)).allMatch(node -> {
            var answer = answers.get(node);
            return answer != null && answer.silent().containsAll(silent);
        });
    }
}

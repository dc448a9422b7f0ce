package org.quorate.totem;

import java.util.List;
import org.quorate.totem.RingEffect.Arm;

/** Runs the pause check and the failure detector on {@link RingTimer#PAUSE}, because hosts rely on a fixed set of timers. */
final class PeriodicTimer {
    private static final long NEVER = Long.MAX_VALUE;

    private final List<RingEffect> effects;
    private long pauseCheckNanos = NEVER;
    private long heartbeatNanos = NEVER;

    PeriodicTimer(List<RingEffect> effects) {
        this.effects = effects;
    }

    void schedulePauseCheck(long deadlineNanos) {
        pauseCheckNanos = deadlineNanos;
        arm();
    }

    void scheduleHeartbeat(long deadlineNanos) {
        heartbeatNanos = deadlineNanos;
        arm();
    }

    void cancelHeartbeat() {
        if (isHeartbeatScheduled()) {
            scheduleHeartbeat(NEVER);
        }
    }

    boolean isHeartbeatScheduled() {
        return heartbeatNanos != NEVER;
    }

    long dueNanos() {
        return Math.min(pauseCheckNanos, heartbeatNanos);
    }

    /** Runs the tasks that are due when the timer expires. The earlier one always is, whatever the precision of the host's timer. */
    void expired(long now, Runnable pauseCheck, Runnable heartbeat) {
        long reached = Math.max(now, dueNanos());
        if (pauseCheckNanos <= reached) {
            pauseCheck.run();
        }
        if (isHeartbeatScheduled() && heartbeatNanos <= reached) {
            cancelHeartbeat();
            heartbeat.run();
        }
    }

    private void arm() {
        effects.add(new Arm(RingTimer.PAUSE, dueNanos()));
    }
}

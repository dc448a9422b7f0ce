package org.quorate.totem.service;

import java.util.function.Consumer;
import org.quorate.totem.RingEffect;
import org.quorate.totem.RingTimer;

/** Runs the relay and the quarantine on {@link RingTimer#REPORT}, because hosts rely on a fixed set of timers. */
final class SharedTimer {
    private static final long NEVER = Long.MAX_VALUE;

    private final Consumer<RingEffect> host;
    private long relayNanos = NEVER;
    private long quarantineNanos = NEVER;

    SharedTimer(Consumer<RingEffect> host) {
        this.host = host;
    }

    /** Passes an effect of the relay to the host. */
    void performForRelay(RingEffect effect) {
        switch (effect) {
            case RingEffect.Arm(var _, long deadline) -> scheduleRelay(deadline);
            case RingEffect.Disarm _ -> scheduleRelay(NEVER);
            default -> host.accept(effect);
        }
    }

    private void scheduleRelay(long deadlineNanos) {
        relayNanos = deadlineNanos;
        arm();
    }

    void scheduleQuarantine(long deadlineNanos) {
        quarantineNanos = deadlineNanos;
        arm();
    }

    /** Runs the tasks that are due when the timer expires. The earlier one always is, whatever the precision of the host's timer. */
    void expired(long now, Runnable relay, Runnable quarantine) {
        long reached = Math.max(now, Math.min(relayNanos, quarantineNanos));
        if (relayNanos != NEVER && relayNanos <= reached) {
            relay.run();
        }
        if (quarantineNanos != NEVER && quarantineNanos <= reached) {
            scheduleQuarantine(NEVER);
            quarantine.run();
        }
    }

    private void arm() {
        long next = Math.min(relayNanos, quarantineNanos);
        host.accept(
                next == NEVER ? new RingEffect.Disarm(RingTimer.REPORT) : new RingEffect.Arm(RingTimer.REPORT, next));
    }
}

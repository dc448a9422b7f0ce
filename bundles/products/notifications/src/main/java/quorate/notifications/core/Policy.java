package quorate.notifications.core;

/**
 * The timers, in milliseconds, and the rate limit.
 *
 * @param settle how long an incident must be quiet before it is reported
 * @param dwell how long a finding must last before it is reported
 * @param messages the maximum number of messages for one target within the window
 */
public record Policy(long settle, long dwell, int messages, long window) {
    /** Returns whether a period is over. A clock that was set back, or that of another leader, cannot make it endless. */
    static boolean elapsed(long period, long since, long now) {
        return Math.abs(now - since) >= period;
    }
}

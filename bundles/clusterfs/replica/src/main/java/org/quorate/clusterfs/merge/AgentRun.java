package org.quorate.clusterfs.merge;

/**
 * What a copy shows of the agents of Proxmox VE's HA. An agent runs guests only while it renews its lock, and a <em>run</em> is a series of
 * such renewals, by any agents, without a gap in which a lock expires. Times are in seconds since the epoch, unsigned.
 *
 * @param version of the last change with which an agent took or renewed its own lock; 0 if none is known
 * @param lastSeconds the time of that change
 * @param sinceSeconds when the current run began; 0 if no agent is known to be running
 */
public record AgentRun(long version, int lastSeconds, int sinceSeconds) {
    /** No agent is known to have run. */
    public static final AgentRun NONE = new AgentRun(0, 0, 0);

    /** After this time a lock expires. The watchdog of its agent has expired earlier. */
    private static final int LOCK_SECONDS = 120;

    /** Returns whether the run continues. */
    public boolean isRunning() {
        return sinceSeconds != 0;
    }

    /** Returns this record with the run ended. */
    public AgentRun ended() {
        return new AgentRun(version, lastSeconds, 0);
    }

    /** Returns this record at a later time. The run has ended if all its locks have expired by then. */
    public AgentRun at(int seconds) {
        return isExpiredAt(seconds) ? ended() : this;
    }

    /** Returns whether the last renewal no longer holds at a time. */
    public boolean isExpiredAt(int seconds) {
        return Integer.toUnsignedLong(seconds) - Integer.toUnsignedLong(lastSeconds) > LOCK_SECONDS;
    }

    /** Combines two records of the same copy. */
    public AgentRun and(AgentRun other) {
        var latest = version >= other.version ? this : other;
        return new AgentRun(latest.version, latest.lastSeconds, beganBefore(other) ? sinceSeconds : other.sinceSeconds);
    }

    /** Returns whether an agent has held its lock after a copy's fork; false if the copy has no fork. */
    public boolean followsFork(long fork) {
        return fork != 0 && version > fork;
    }

    /**
     * Returns whether this record is better evidence than another that its side has the guests. Of two current runs the earlier one counts,
     * because the other side has started guests that were already running. If neither continues, the later end counts.
     */
    public boolean outranks(AgentRun other) {
        return isRunning() || other.isRunning()
                ? beganBefore(other)
                : Integer.compareUnsigned(lastSeconds, other.lastSeconds) > 0;
    }

    private boolean beganBefore(AgentRun other) {
        return isRunning() && (!other.isRunning() || Integer.compareUnsigned(sinceSeconds, other.sinceSeconds) < 0);
    }
}

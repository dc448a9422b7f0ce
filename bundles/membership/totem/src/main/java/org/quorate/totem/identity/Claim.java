package org.quorate.totem.identity;

import java.util.Comparator;

/**
 * States that a process has a node's identity. It is broadcast to all processes with that identity on the local network.
 *
 * @param process a random number other than 0, which each process draws at its start
 * @param ageMillis the time since the process became established, or otherwise since its start
 * @param against the process that must stand down, which makes this claim an <em>objection</em>; otherwise 0
 */
public record Claim(long process, Standing standing, long ageMillis, long against) {
    private static final Comparator<Claim> RANK = Comparator.comparing(Claim::standing)
            .thenComparingLong(Claim::ageMillis)
            .thenComparingLong(Claim::process);

    /** How far a process has come, in ascending rank. The ordinals are the codes on the wire. */
    public enum Standing {
        /** It has given way to another process, permanently. */
        STOOD_DOWN,
        /** It has not opened its links yet. */
        PROBING,
        /** It runs a ring. */
        RUNNING,
        /** It has been quorate, or in a ring with other nodes. */
        ESTABLISHED
    }

    boolean outranks(Claim other) {
        return RANK.compare(this, other) > 0;
    }
}

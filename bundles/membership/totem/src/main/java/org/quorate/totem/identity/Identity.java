package org.quorate.totem.identity;

import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.concurrent.TimeUnit;
import org.quorate.totem.identity.Claim.Standing;

/**
 * One process's hold on the identity of its node.
 *
 * <p>Invariants: a process stands down only for a process that was alive after its own start, so a restart is never taken for a clone. Of
 * two processes, at most one stands down. A process that has stood down never runs a ring again.
 */
public final class Identity {
    /** Carries out the decisions. No method calls back. */
    public interface Host {
        /** Sends a claim on all links, without using the node's IP addresses. It may be lost, delayed or repeated. */
        void broadcast(Claim claim);

        /** Lets the node open its links. Called at most once. */
        void admit();

        /** Makes the node silent, without a leave, which would evict the other process. Called at most once. */
        void standDown();

        /** Directs the neighbors' packets for the node's addresses to this machine. */
        void reclaimAddresses();
    }

    private static final int PROBES = 5;
    private static final long PROBING_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /**
     * A clone that is connected after its boot must be found before its links are up. Packets that a clone's kernel diverts must be
     * reclaimed before its ICMP errors take a link down. Both take three pings, which are 50 ms apart.
     */
    private static final long ALERT_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long ESTABLISHED_NANOS = TimeUnit.SECONDS.toNanos(2);

    /** A rival that is silent for so long is gone. Its kernel may send an ARP request 5 s after its last packet. */
    private static final long RIVAL_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Bounds the memory if a clone restarts again and again. */
    private static final int MAX_OPPOSED = 16;

    private final long process;
    private final Host host;
    private final SequencedSet<Long> opposed = new LinkedHashSet<>();
    private Standing standing = Standing.PROBING;
    private int probes;
    private long sinceNanos;
    private long dueNanos;
    private long rivalUntilNanos;
    private long defendsUntilNanos;

    /**
     * Creates the state of a process that has just started.
     *
     * @param process see {@link Claim#process}
     */
    public Identity(long process, Host host, long nowNanos) {
        assert process != 0 : "0 stands for no process";
        this.process = process;
        this.host = host;
        sinceNanos = nowNanos;
        dueNanos = nowNanos;
        rivalUntilNanos = nowNanos;
        defendsUntilNanos = nowNanos;
    }

    /** Returns the number of this process. */
    public long process() {
        return process;
    }

    /** Returns how far this process has come. */
    public Standing standing() {
        return standing;
    }

    /** Returns whether another process with this identity has been received recently. */
    public boolean hasRival(long nowNanos) {
        return rivalUntilNanos - nowNanos > 0;
    }

    /** Does what is due, and returns the time of the next call. The host passes in the waiting claims first. */
    public long tick(long nowNanos) {
        if (nowNanos - dueNanos < 0) {
            return dueNanos;
        }
        // Probes are counted instead of timed, so that a stall of this process cannot end the wait for an objection.
        if (standing == Standing.PROBING && probes++ == PROBES) {
            admit();
        }
        host.broadcast(claim(0, nowNanos));
        boolean defends = standing != Standing.STOOD_DOWN && defendsUntilNanos - nowNanos > 0;
        if (defends) {
            host.reclaimAddresses();
        }
        dueNanos = nowNanos
                + switch (standing) {
                    case PROBING -> PROBING_NANOS;
                    case RUNNING, STOOD_DOWN -> ALERT_NANOS;
                    case ESTABLISHED -> defends ? ALERT_NANOS : ESTABLISHED_NANOS;
                };
        return dueNanos;
    }

    /** Ends the probing early, because the host has no link that can carry claims, or had none at its start. */
    public void cannotProbe() {
        if (standing == Standing.PROBING) {
            admit();
        }
    }

    private void admit() {
        assert standing == Standing.PROBING : "a process is admitted once, and never after it has stood down";
        standing = Standing.RUNNING;
        host.admit();
    }

    /** Records that the node is quorate, or in a ring with others. The rank is never lost, so a clone gains nothing by evicting it. */
    public void established(long nowNanos) {
        if (standing == Standing.RUNNING) {
            standing = Standing.ESTABLISHED;
            sinceNanos = nowNanos;
        }
    }

    /** Handles an authentic claim to this node's identity. Call {@link #tick} afterwards. */
    public void received(Claim other, long nowNanos) {
        if (other.process() == process || standing == Standing.STOOD_DOWN) {
            return; // reflected by the network, or too late to matter
        }
        rivalUntilNanos = nowNanos + RIVAL_NANOS;
        // A plain claim may be a delayed one of this machine's previous process, so it never causes a stand-down. An
        // objection contains
        // this process's random number, which proves that its sender lived at the same time.
        if (other.against() == process && givesWayTo(other.process())) {
            standDown(nowNanos);
            return;
        }
        // An objection is repeated even if the ranks have changed since, because it may have been acted on.
        if (other.standing() != Standing.STOOD_DOWN
                && (opposed.contains(other.process()) || claim(0, nowNanos).outranks(other))) {
            oppose(other.process(), nowNanos);
        }
        // A probing process may itself be the clone of a third one, so it leaves the addresses alone.
        if (standing != Standing.PROBING
                && (other.standing() == Standing.STOOD_DOWN || opposed.contains(other.process()))) {
            defendsUntilNanos = nowNanos + RIVAL_NANOS;
            dueNanos = nowNanos; // at once, because a clone with the same MAC address has just diverted the switches
        }
    }

    /**
     * Ranks are compared at different times, so two objections can cross. Both processes then know that, and apply the same fixed order.
     * Otherwise this process has not objected and now never will, so the rival survives.
     */
    private boolean givesWayTo(long rival) {
        return !opposed.contains(rival) || process < rival;
    }

    private void standDown(long nowNanos) {
        assert standing != Standing.STOOD_DOWN : "a process stands down once";
        standing = Standing.STOOD_DOWN;
        dueNanos = nowNanos;
        host.standDown();
    }

    private void oppose(long rival, long nowNanos) {
        assert standing != Standing.STOOD_DOWN : "a process that has stood down must not take its rival with it";
        opposed.addLast(rival);
        if (opposed.size() > MAX_OPPOSED) {
            opposed.removeFirst();
        }
        host.broadcast(claim(rival, nowNanos));
    }

    private Claim claim(long against, long nowNanos) {
        return new Claim(process, standing, TimeUnit.NANOSECONDS.toMillis(nowNanos - sinceNanos), against);
    }
}

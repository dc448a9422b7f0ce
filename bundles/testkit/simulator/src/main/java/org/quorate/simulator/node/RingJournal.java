package org.quorate.simulator.node;

import java.util.ArrayDeque;
import org.quorate.totem.RingEffect;
import org.quorate.totem.quarantine.Quarantine;

/**
 * Stores the ring sequence number of one process, as {@code RingHost} does. Numbers are reserved ahead in the background. The ring
 * thread waits for the disk only at its start, and for a number that is not reserved.
 */
final class RingJournal {
    private static final long RESERVE_NANOS = 2_000_000;

    private final SimulatedNode node;
    private final Disk disk;

    /** The frames that the ring thread sends after the fsync for which it waits. */
    private final ArrayDeque<RingEffect> deferred = new ArrayDeque<>();

    private long used;
    private long requested;
    private boolean blocking;

    RingJournal(SimulatedNode node) {
        this.node = node;
        this.disk = node.disk();
    }

    /** Makes the first reservation, and returns the number with which the ring starts. */
    long open() {
        used = disk.ringSequence();
        requested = Quarantine.firstReservation(used);
        awaitDisk(node.life());
        reserved();
        return used;
    }

    void use(long sequence) {
        used = Math.max(used, sequence);
        if (sequence > disk.ringSequence()) {
            disk.persist(sequence);
            if (!blocking) {
                awaitDisk(node.life());
            }
        }
    }

    void reserve(long sequence) {
        requested = sequence;
        if (!node.isArmed(Slot.RESERVE)) {
            node.armIn(Slot.RESERVE, RESERVE_NANOS);
        }
    }

    void reserved() {
        disk.persist(Math.max(disk.ringSequence(), requested));
        node.executive().reserved(requested, node.now());
    }

    /** Gives up the unused part of the reservation at an orderly exit. */
    void close() {
        disk.persist(used);
    }

    /** Returns whether the ring thread waits for a sick disk. */
    boolean isBlocking() {
        return blocking;
    }

    /** Keeps a frame until the ring thread continues, and returns whether it did. */
    boolean defers(RingEffect effect) {
        return blocking
                && (effect instanceof RingEffect.Broadcast || effect instanceof RingEffect.Send)
                && deferred.add(effect);
    }

    private void awaitDisk(int life) {
        if (node.life() != life) {
            return;
        }
        if (node.diskLatency().delays(Slot.PERSIST, node.world().now())) {
            blocking = true;
            node.world().after(DiskLatency.POLL_NANOS, () -> awaitDisk(life));
        } else if (blocking) {
            blocking = false;
            deferred.forEach(node::perform);
            deferred.clear();
            node.pause(0); // its end reads the frames that have arrived meanwhile
        }
    }
}

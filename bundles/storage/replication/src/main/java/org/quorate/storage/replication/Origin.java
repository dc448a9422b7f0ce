package org.quorate.storage.replication;

import java.time.Instant;

/**
 * Which state of which guest the copies of one node show.
 *
 * @param lineage the {@link Lineage#id}; empty text in a record of release 0.2
 * @param history that of the guest's disks when the copies were made
 * @param number 0 if it is unknown, as for the disks on the guest's own node
 */
record Origin(String lineage, History history, long number, Instant time) {
    Origin of(String other) {
        return new Origin(other, history, number, time);
    }
}

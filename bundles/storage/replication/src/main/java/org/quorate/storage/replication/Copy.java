package org.quorate.storage.replication;

import java.io.IOException;
import org.quorate.storage.Volume;

/**
 * What this node knows about a volume that takes part in replication.
 *
 * @param mark the source's name for the state of the data; empty text if it is unknown
 * @param identity the file's {@link VolumeFiles#identity}
 * @param stamp the file's {@link VolumeFiles#stamp} after the last update; empty text if it is unknown
 */
record Copy(Role role, String mark, String identity, String stamp) {
    enum Role {
        /** The first copy has not finished. */
        INCOMPLETE,
        /** A complete copy of a disk on another node. */
        REPLICA,
        /** The disk with which the guest last ran on this node. Only a migration turns it into a replica. */
        ORIGINAL,
        /** A migration has moved the file away, and uses its name. */
        SET_ASIDE,
        /** May have writes that exist nowhere else. Only the operator deletes it. */
        DIVERGED
    }

    /** Describes a volume as it is now. */
    static Copy of(Role role, String mark, Volume volume) throws IOException {
        return new Copy(role, mark, VolumeFiles.identity(volume.path()), VolumeFiles.stamp(volume.path()));
    }

    Copy as(Role next, String nextMark) {
        return new Copy(next, nextMark, identity, stamp);
    }

    /** Returns false if the volume was deleted, and another one has its name. */
    boolean describes(Volume volume) throws IOException {
        return identity.isEmpty() || identity.equals(VolumeFiles.identity(volume.path()));
    }

    /** Returns whether another program has written to the volume. */
    boolean wasChanged(Volume volume) throws IOException {
        return !stamp.isEmpty() && !stamp.equals(VolumeFiles.stamp(volume.path()));
    }

    /** Returns the mark, unless something else has written to the volume. */
    String trustedMark(Volume volume) throws IOException {
        return role == Role.REPLICA && stamp.equals(VolumeFiles.stamp(volume.path())) ? mark : "";
    }
}

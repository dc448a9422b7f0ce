package org.quorate.storage.claims;

import org.quorate.pve.formats.VolumeId;

/**
 * One use of a volume, and the rules between two uses.
 *
 * @param guest the guest for which the node acts, or {@link #NO_GUEST}
 * @param volume a volume ID; for {@link Access#CREATE}, a storage ID
 */
public record Claim(String node, long guest, Access access, String volume, String operation) {
    /** Stands for a command that acts for no guest, and for a volume without an owner. */
    public static final long NO_GUEST = 0;

    /** Returns the guest in the name of a volume. */
    public static long ownerOf(String volume) {
        return VolumeId.parse(volume).flatMap(VolumeId::owner).orElse(NO_GUEST);
    }

    /** Returns the owner of the volume. Only claims with one owner are compared, so a check costs the same with any number of guests. */
    long owner() {
        return access == Access.CREATE ? guest : ownerOf(volume);
    }

    /** Returns whether two claims may not coexist if both lead to the same data. Symmetric. */
    public boolean excludes(Claim other) {
        if (guest != NO_GUEST && guest == other.guest && node.equals(other.node)) {
            return false; // The guest's reservation orders the operations of one node.
        }
        if (access == Access.CREATE || other.access == Access.CREATE) {
            // Only a deletion can reach a volume that has no name yet: it may be under way when the name is used again.
            return (access == Access.DELETE || other.access == Access.DELETE)
                    && storage().equals(other.storage());
        }
        if (access.isExclusive() || other.access.isExclusive()) {
            return true;
        }
        if (access == Access.RUN && other.access == Access.RUN) {
            return guest == other.guest; // Two guests can share a disk on purpose, but one guest never runs twice.
        }
        return access != Access.ATTACH && other.access != Access.ATTACH && access != other.access;
    }

    private String storage() {
        return volume.split(":", 2)[0];
    }

    /** Names the holder for an operator. */
    public String holder() {
        if (access == Access.RUN) {
            return "guest " + guest + ", which runs on node " + node;
        }
        return "the operation '" + operation + "'" + (guest == NO_GUEST ? "" : " of guest " + guest) + " on node "
                + node;
    }
}

package org.quorate.clusterfs.replica;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Which changes that were made here others have, too, so that they outlive this node. All members must have received one; and
 * it must be clear that the tree in which it was made is that of all, as after a change of the ring another may count.
 *
 * @param <C> a change
 */
public final class Sharing<C> {
    private final Set<C> unshared = new LinkedHashSet<>();

    /** Of these, what all have received. */
    private final Set<C> received = new LinkedHashSet<>();

    /** One was made here; nobody else is known to have it. */
    public void made(C change) {
        unshared.add(change);
    }

    /** Returns the oldest change that the other members are not known to have. */
    public Optional<C> oldest() {
        return unshared.stream().findFirst();
    }

    /** All members of the ring have received one. */
    public void received(C change) {
        received.add(change);
    }

    /** The tree of this node is that of all: what they have with it, each change once. */
    public List<C> shared() {
        var shared = new ArrayList<>(received);
        shared.retainAll(unshared);
        unshared.removeAll(received);
        received.clear();
        return shared;
    }

    /** Another tree counts, or this node is out of the group: nobody will know whether others have these. */
    public List<C> lost() {
        var lost = new ArrayList<>(unshared);
        unshared.clear();
        received.clear();
        return lost;
    }
}

package org.quorate.ha.control;

import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;

/**
 * The cluster that the HA files belong to: {@code ha/owner}.
 *
 * @param nodes its nodes
 * @param separated whether another cluster was built on this copy; only the operator resets this
 */
public record Owner(Set<String> nodes, boolean separated) {
    /** Takes a sorted copy. */
    public Owner {
        nodes = Collections.unmodifiableSet(new TreeSet<>(nodes));
    }
}

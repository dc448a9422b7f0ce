package org.quorate.provisioning;

import java.util.Collections;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The nodelist entry that the local node asks for.
 *
 * @param name defaults to the name of the running node, or else the host name
 * @param id defaults to the lowest free node ID
 * @param links by link number; if empty, link 0 uses the address of the host name
 */
public record NodeSpec(Optional<String> name, OptionalInt id, int votes, SortedMap<Integer, Link> links) {
    /** The highest node ID. */
    public static final int MAX_ID = 0xFFFF;

    /** The maximum number of votes. */
    public static final int MAX_VOTES = 0xFFFF;

    /** The votes of a node that asks for no other number. */
    public static final int DEFAULT_VOTES = 1;

    /** Copies the links. */
    public NodeSpec {
        links = Collections.unmodifiableSortedMap(new TreeMap<>(links));
    }
}

package org.quorate.access;

import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The information that a node needs to join the cluster.
 *
 * @param address {@code HOST:PORT} of this node
 * @param fingerprint SHA-256 fingerprint of this node's certificate
 * @param token the secret join token
 * @param expires expiry time of the token
 * @param links this node's addresses by link number; the joining node needs an address in each of these networks
 */
public record Invitation(
        String address, String fingerprint, String token, Instant expires, SortedMap<Integer, String> links) {
    /** Copies the links. */
    public Invitation {
        links = Collections.unmodifiableSortedMap(new TreeMap<>(links));
    }

    /** Version of the join API. Nodes with different versions cannot join each other. */
    public static final int API_VERSION = 1;

    @Override
    public String toString() {
        return "invitation to " + address + " until " + expires;
    }
}

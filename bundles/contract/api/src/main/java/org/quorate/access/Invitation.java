package org.quorate.access;

import java.time.Instant;
import java.util.Collections;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * What a machine needs to join.
 *
 * @param address {@code HOST:PORT} of this node
 * @param fingerprint of its certificate, SHA-256
 * @param token the secret
 * @param expires when that ends
 * @param links addresses of this node by number: whoever joins needs one in each of these networks
 */
public record Invitation(
        String address, String fingerprint, String token, Instant expires, SortedMap<Integer, String> links) {
    /** Takes a copy of the links. */
    public Invitation {
        links = Collections.unmodifiableSortedMap(new TreeMap<>(links));
    }

    /** Of the calls that nodes make when they join; a node with another one cannot. */
    public static final int API_VERSION = 1;

    @Override
    public String toString() {
        return "invitation to " + address + " until " + expires;
    }
}

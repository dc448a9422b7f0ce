package org.quorate.ring;

/**
 * Counts the packets from one node's addresses that failed authentication.
 *
 * @param name the name of that node
 * @param packets the total since the transport was opened
 * @param keyMismatch whether such packets arrive now while no link to the node is up, which indicates different keys or ciphers
 */
public record AuthenticationFailures(int nodeId, String name, long packets, boolean keyMismatch) {
    /** The operator's next step after a key mismatch. */
    public static final String REMEDY =
            "copy authkey from a quorate node to the other one, compare crypto_cipher and crypto_hash, and restart that node";

    /** Describes a key mismatch with this node. */
    public String problem() {
        return "packets from " + name + " fail authentication: it has a different cluster key (authkey) or cipher";
    }
}

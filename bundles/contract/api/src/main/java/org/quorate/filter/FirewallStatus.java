package org.quorate.filter;

import java.util.List;
import java.util.Locale;

/**
 * What a node enforces.
 *
 * @param enabled whether cluster.fw enables the firewall
 * @param enforce the node's setting {@code enforce}
 * @param host whether rules for the node's own traffic are loaded
 * @param guests the guests whose rules are loaded
 * @param reason why the loaded rules differ from the files; empty if they do not
 */
public record FirewallStatus(
        State state, boolean enabled, boolean enforce, boolean host, List<Long> guests, String reason) {
    /** How the loaded rules relate to the files. */
    public enum State {
        /** cluster.fw does not enable the firewall. */
        DISABLED,
        /** cluster.fw enables the firewall, but this node is not set to enforce it. */
        NOT_ENFORCED,
        /** The files have changed, and are about to be applied. */
        PENDING,
        /** New rules are loaded, and are reverted if a peer is lost. */
        VERIFYING,
        /** The loaded rules match the files. */
        ACTIVE,
        /** The files would cut the node off, so the previous rules for its own traffic are loaded. */
        REVERTED,
        /** Rules could not be loaded. */
        FAILED;

        /** Returns the name for output, such as {@code not-enforced}. */
        public String label() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /** Copies the list. */
    public FirewallStatus {
        guests = List.copyOf(guests);
    }
}

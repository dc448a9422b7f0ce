package org.quorate.config.catchup;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.quorate.config.ClusterConfig;
import org.quorate.config.ConfigurationException;

/**
 * The {@code corosync.conf} that a node uses.
 *
 * @param node the name of that node
 * @param quorate whether that node is quorate
 * @param version the {@code config_version} of the text, unsigned
 */
public record Offer(String node, boolean quorate, long version, String text) {
    /** The offer of a node that only asks. */
    public static final Offer NOTHING = new Offer("", false, 0, "");

    /**
     * Selects the offer that replaces a configuration: the newest one, if it is newer. Quorate nodes overrule all others, whose files may
     * have been edited by hand.
     */
    public static Optional<Offer> choose(ClusterConfig own, List<Offer> offers) {
        return offers.stream()
                .max(Comparator.comparing(Offer::quorate).thenComparing(Offer::version, Long::compareUnsigned))
                .filter(offer -> offer.isNewerThan(own));
    }

    /**
     * Returns whether the cluster has removed a node: some nodes are quorate, and the files of all of them remove it. One quorate node is
     * not enough while others disagree, because its quorum may have been forced.
     */
    public static boolean confirmRemoval(ClusterConfig own, String node, List<Offer> offers) {
        var quorate = offers.stream().filter(Offer::quorate).toList();
        return !quorate.isEmpty() && quorate.stream().allMatch(offer -> offer.removes(own, node));
    }

    /** Returns whether this file is newer than a configuration and no longer lists one of its nodes. */
    public boolean removes(ClusterConfig own, String name) {
        try {
            return isNewerThan(own) && Removal.removes(own, ClusterConfig.parse(text, source()), name);
        } catch (ConfigurationException _) {
            return false; // reported when the file is to be installed
        }
    }

    boolean isNewerThan(ClusterConfig own) {
        return Long.compareUnsigned(version, own.configVersion()) > 0;
    }

    /** Names the file in messages. */
    public String source() {
        return "corosync.conf of node " + node;
    }

    /** Omits the text, which may contain the key. */
    @Override
    public String toString() {
        return "version " + Long.toUnsignedString(version) + " from node " + node;
    }
}

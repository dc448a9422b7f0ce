package org.quorate.provisioning;

import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The address of a node on one cluster network.
 *
 * @param address an IP address or host name
 * @param priority the value of {@code knet_link_priority}; 0 leaves it unset
 */
public record Link(String address, int priority) {
    /** The maximum number of links. */
    public static final int MAX_LINKS = 8;

    /** The highest priority. */
    public static final int MAX_PRIORITY = 255;

    private static final Pattern SYNTAX = Pattern.compile("(?:address=)?([^,=\\s]+)(?:,priority=([0-9]{1,3}))?");

    /** Parses {@code [address=]ADDRESS[,priority=N]}; returns empty for any other syntax. */
    public static Optional<Link> parse(String text) {
        var link = SYNTAX.matcher(text);
        return link.matches()
                ? Optional.of(new Link(link.group(1), link.group(2) == null ? 0 : Integer.parseInt(link.group(2))))
                : Optional.empty();
    }
}

package org.quorate.rest.firewall;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.quorate.spi.operation.Inline;
import org.quorate.spi.operation.Reply;

/** The replies of the firewall's routes. */
public final class FirewallReplies {
    private FirewallReplies() {}

    /** The options that a file sets, and its digest. */
    public record Options(
            @Inline({
                "enable",
                "policy_in",
                "policy_out",
                "log_ratelimit",
                "log_level_in",
                "log_level_out",
                "ndp",
                "nosmurfs",
                "tcpflags",
                "macfilter",
                "ipfilter",
                "dhcp",
                "radv"
            })
            Map<String, Object> options,

            String digest)
            implements Reply {}

    /** A rule; {@code errors} has the reason why it is skipped, by field. */
    public record Rule(
            int pos,
            boolean enable,
            String type,
            String action,

            @Inline({"macro", "iface", "source", "dest", "proto", "sport", "dport", "icmp-type", "log", "comment"})
            Map<String, String> fields,

            Optional<Map<String, String>> errors,
            String digest)
            implements Reply {}

    /** A macro, with the traffic that it matches. */
    public record Macro(String macro, String descr) implements Reply {}

    /** An alias. */
    public record Alias(String name, String cidr, Optional<String> comment, String digest) implements Reply {}

    /** An IP set. */
    public record IpSet(String name, Optional<String> comment, String digest) implements Reply {}

    /** A security group. */
    public record Group(String group, Optional<String> comment, String digest) implements Reply {}

    /** A line that is skipped or lacks its full effect. */
    public record LineProblem(String file, int line, String message) implements Reply {}

    /** What a node enforces; see {@code FirewallStatus}. */
    public record Status(
            String state, boolean enabled, boolean enforce, boolean host, List<Long> guests, Optional<String> reason)
            implements Reply {}

    static Optional<String> present(String text) {
        return Optional.of(text).filter(value -> !value.isEmpty());
    }
}

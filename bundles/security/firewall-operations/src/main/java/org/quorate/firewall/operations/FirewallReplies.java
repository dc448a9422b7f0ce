package org.quorate.firewall.operations;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.quorate.spi.command.ProgramResult;
import org.quorate.spi.command.Table;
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

    /** An entry of an IP set; {@code nomatch} excludes the address. */
    public record SetMember(String cidr, boolean nomatch, Optional<String> comment, String digest) implements Reply {}

    /** An alias or an IP set that rules can use as {@code ref}. */
    public record AddressName(String type, String name, String ref, String scope, Optional<String> comment)
            implements Reply {}

    /** A security group. */
    public record Group(String group, Optional<String> comment, String digest) implements Reply {}

    /** A line that is skipped or lacks its full effect. */
    public record LineProblem(String file, int line, String message) implements Reply {}

    static ProgramResult table(List<Rule> rules) {
        var table = new Table("Pos", "Enabled", "Type", "Action", "Fields", "Error");
        for (var rule : rules) {
            table.row(
                    Integer.toString(rule.pos),
                    rule.enable ? "yes" : "no",
                    Table.printable(rule.type),
                    Table.printable(rule.action),
                    pairs(rule.fields),
                    pairs(rule.errors.orElse(Map.of())));
        }
        return ProgramResult.of(ProgramResult.OK, table.toString(), rules);
    }

    private static String pairs(Map<String, String> values) {
        return values.entrySet().stream()
                .map(entry -> Table.printable(entry.getKey() + "=" + entry.getValue()))
                .sorted()
                .collect(Collectors.joining(" "));
    }

    static Optional<String> present(String text) {
        return Optional.of(text).filter(value -> !value.isEmpty());
    }
}

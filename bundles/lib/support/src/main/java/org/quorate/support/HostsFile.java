package org.quorate.support;

import java.net.InetAddress;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The text of a {@code hosts(5)} file. An edit keeps all other lines, and the aliases, spacing and comment of an edited line. Names are
 * compared without case. Immutable.
 */
public record HostsFile(String text) {
    private record Entry(InetAddress address, String literal, List<String> names) {
        static Optional<Entry> parse(String line) {
            var fields = List.of(line.replaceFirst("(?s)#.*", "").strip().split("\\s+"));
            try {
                return Optional.of(new Entry(
                        InetAddress.ofLiteral(fields.getFirst()), fields.getFirst(), fields.subList(1, fields.size())));
            } catch (IllegalArgumentException _) {
                return Optional.empty();
            }
        }

        boolean has(String name) {
            return names.stream().anyMatch(name::equalsIgnoreCase);
        }

        /** Also accepts the name with a domain. */
        boolean belongsTo(String host) {
            return has(host) || names.stream().anyMatch(name -> name.split("\\.", 2)[0].equalsIgnoreCase(host));
        }
    }

    /** Returns the addresses of the lines that have exactly this name, in their order. */
    public List<InetAddress> addresses(String name) {
        return entries().filter(entry -> entry.has(name)).map(Entry::address).toList();
    }

    /**
     * Returns the address of a host that a new one would replace. It prefers the same IP version, and then a line with the short name to
     * one that has it only with a domain. Loopback addresses do not count.
     */
    public Optional<InetAddress> replacedBy(String host, InetAddress next) {
        return entries()
                .filter(entry -> entry.belongsTo(host) && !entry.address.isLoopbackAddress())
                .min(Comparator.comparing((Entry entry) -> entry.address.getClass() != next.getClass())
                        .thenComparing(entry -> !entry.has(host)))
                .map(Entry::address);
    }

    /** Returns a copy in which the lines of a host with the {@linkplain #replacedBy replaced} address have the new one. Adds no line. */
    public HostsFile withMoved(String host, InetAddress next) {
        return replacedBy(host, next)
                .map(old -> replace(entry -> entry.address.equals(old) && entry.belongsTo(host), next))
                .orElse(this);
    }

    /** Returns a copy in which the name resolves to the address. If it only had a loopback line of its own, that line gets the address. */
    public HostsFile withAddress(String host, InetAddress next) {
        var edited = replacedBy(host, next).isPresent()
                ? withMoved(host, next)
                : replace(entry -> entry.has(host) && !entry.belongsTo("localhost"), next);
        if (edited.addresses(host).contains(next)) {
            return edited;
        }
        var separator = edited.text.isEmpty() || edited.text.endsWith("\n") ? "" : "\n";
        return new HostsFile(edited.text + separator + next.getHostAddress() + " " + host + "\n");
    }

    private HostsFile replace(Predicate<Entry> selected, InetAddress next) {
        return new HostsFile(lines().map(line -> Entry.parse(line)
                        .filter(selected.and(entry -> !entry.address.equals(next)))
                        .map(entry -> {
                            int start = line.indexOf(entry.literal);
                            return line.substring(0, start)
                                    + next.getHostAddress()
                                    + line.substring(start + entry.literal.length());
                        })
                        .orElse(line))
                .collect(Collectors.joining()));
    }

    private Stream<Entry> entries() {
        return lines().flatMap(line -> Entry.parse(line).stream());
    }

    /** Returns the lines with their line breaks. */
    private Stream<String> lines() {
        return Stream.of(text.split("(?<=\n)"));
    }
}

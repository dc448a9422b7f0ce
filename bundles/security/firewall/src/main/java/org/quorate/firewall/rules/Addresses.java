package org.quorate.firewall.rules;

import java.math.BigInteger;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.quorate.pve.formats.FirewallDocument;

/**
 * A set of IPv4 and IPv6 addresses. Both are mapped to one number line, on which IPv6 follows IPv4 after a gap.
 *
 * @param ranges ascending, and neither overlapping nor adjacent
 */
public record Addresses(List<Range> ranges) {
    /** The empty set. */
    public static final Addresses NONE = new Addresses(List.of());

    private static final BigInteger IPV6 = BigInteger.ONE.shiftLeft(128);
    private static final String OCTET = "(0|[1-9][0-9]{0,2})";
    private static final Pattern LITERAL =
            Pattern.compile(OCTET + "(\\." + OCTET + "){3}|[\\p{XDigit}:]*:[\\p{XDigit}:.]+");

    /** All addresses. */
    static final Addresses ANY =
            union(List.of(network(InetAddress.ofLiteral("0.0.0.0"), 0), network(InetAddress.ofLiteral("::"), 0)));

    /** The addresses between two bounds, inclusive. */
    record Range(BigInteger first, BigInteger last) {
        int version() {
            return first.testBit(128) ? 6 : 4;
        }

        @Override
        public String toString() {
            var size = last.subtract(first).add(BigInteger.ONE);
            int bits = size.getLowestSetBit();
            if (first.equals(last)) {
                return text(first);
            }
            boolean aligned = size.bitCount() == 1 && first.mod(size).signum() == 0;
            return text(first) + (aligned ? "/" + ((version() == 4 ? 32 : 128) - bits) : "-" + text(last));
        }

        private String text(BigInteger address) {
            int groups = version() == 4 ? 4 : 8;
            int width = version() == 4 ? 8 : 16;
            return IntStream.range(0, groups)
                    .map(group ->
                            address.shiftRight((groups - 1 - group) * width).intValue() & ((1 << width) - 1))
                    .mapToObj(value -> Integer.toString(value, version() == 4 ? 10 : 16))
                    .collect(Collectors.joining(version() == 4 ? "." : ":"))
                    .replaceFirst("(^0|:0)(:0)+(:|$)", "::");
        }
    }

    /** A line of an IP set. */
    record Member(Range range, boolean excluded) {}

    /** Returns the set of one address. */
    public static Addresses of(InetAddress address) {
        return network(address, address.getAddress().length * 8);
    }

    /** Returns the network that contains an address. */
    public static Addresses network(InetAddress address, int prefix) {
        int bits = address.getAddress().length * 8 - prefix;
        var first = new BigInteger(1, address.getAddress())
                .shiftRight(bits)
                .shiftLeft(bits)
                .add(address instanceof Inet4Address ? BigInteger.ZERO : IPV6);
        return new Addresses(List.of(
                new Range(first, first.add(BigInteger.ONE.shiftLeft(bits)).subtract(BigInteger.ONE))));
    }

    /** Returns the addresses that are in any of the sets. */
    public static Addresses union(Collection<Addresses> sets) {
        return of(sets.stream()
                .flatMap(set -> set.ranges.stream())
                .map(range -> new Member(range, false))
                .toList());
    }

    /** Combines the lines of an IP set. The most specific line decides about an address, and among equal ones an exclusion. */
    static Addresses of(List<Member> members) {
        // Each key starts a stretch that is inside or outside the set.
        var inside = new TreeMap<>(Map.of(BigInteger.ZERO, false));
        members.stream()
                .sorted(Comparator.comparing((Member member) -> member.range.first.subtract(member.range.last))
                        .thenComparing(Member::excluded))
                .forEachOrdered(member -> {
                    var end = member.range.last.add(BigInteger.ONE);
                    inside.put(end, inside.floorEntry(end).getValue());
                    inside.subMap(member.range.first, end).clear();
                    inside.put(member.range.first, !member.excluded);
                });
        var ranges = new ArrayList<Range>();
        BigInteger start = null;
        for (var stretch : inside.entrySet()) {
            if (start == null && stretch.getValue()) {
                start = stretch.getKey();
            } else if (start != null && !stretch.getValue()) {
                ranges.add(new Range(start, stretch.getKey().subtract(BigInteger.ONE)));
                start = null;
            }
        }
        return new Addresses(List.copyOf(ranges));
    }

    /** Parses an address, a network or a range {@code from-to}. */
    static Addresses parse(String text) throws InvalidLine {
        var ends = text.split("-", -1);
        var parts = text.split("/", -1);
        if (ends.length == 2) {
            var first = of(literal(ends[0])).ranges.getFirst();
            var last = of(literal(ends[1])).ranges.getFirst();
            if (first.version() != last.version() || first.first.compareTo(last.last) > 0) {
                throw new InvalidLine(
                        "invalid range " + FirewallDocument.quote(text),
                        "give two addresses of one IP version, the lower one first");
            }
            return new Addresses(List.of(new Range(first.first, last.last)));
        }
        if (parts.length != 2) {
            return of(literal(text));
        }
        var address = literal(parts[0]);
        int bits = address.getAddress().length * 8;
        if (!parts[1].matches("[0-9]{1,3}") || Integer.parseInt(parts[1]) > bits) {
            throw new InvalidLine("invalid prefix length in " + FirewallDocument.quote(text), "use 0 to " + bits);
        }
        return network(address, Integer.parseInt(parts[1]));
    }

    private static InetAddress literal(String text) throws InvalidLine {
        var invalid = new InvalidLine(
                "invalid address " + FirewallDocument.quote(text),
                "write it like 192.0.2.1, 192.0.2.0/24 or 2001:db8::/32");
        try {
            var address = InetAddress.ofLiteral(text);
            // Java also reads "10.1", and turns an IPv4-mapped address into IPv4.
            if (!LITERAL.matcher(text).matches() || (address instanceof Inet4Address && text.contains(":"))) {
                throw invalid;
            }
            return address;
        } catch (IllegalArgumentException _) {
            throw invalid;
        }
    }

    /** Returns whether the set contains an address. */
    public boolean contains(InetAddress address) {
        var number = of(address).ranges.getFirst().first;
        return ranges.stream()
                .anyMatch(range -> range.first.compareTo(number) <= 0 && number.compareTo(range.last) <= 0);
    }

    Addresses plus(Addresses other) {
        return union(List.of(this, other));
    }

    List<Range> ofVersion(int version) {
        return ranges.stream().filter(range -> range.version() == version).toList();
    }
}

package org.quorate.clusterfs.merge;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.quorate.access.UserConfig;
import org.quorate.access.UserConfig.Kind;

/**
 * Merges two versions of an account file record by record, so that a revocation on either side stays in effect. A record or list item
 * that one side deleted is deleted, even if the other side changed it. If the common base is unknown, only what both sides have remains.
 */
final class AccountMerge {
    private static final String USERS = "user.cfg";

    /** The account files. The last two have one line for each secret, which starts with the id. */
    static final List<String> PATHS = List.of(USERS, "priv/shadow.cfg", "priv/token.cfg");

    private static final Set<String> LIST_FIELDS = Set.of("users", "privs", "vms", "storages");
    private static final String BYTE_ORDER_MARK = "\u00EF\u00BB\u00BF";

    private boolean conflict;

    /** @param conflict whether a change of the losing side is not in effect, or the base is unknown */
    record Result(byte[] content, boolean conflict) {}

    private AccountMerge() {}

    /** Merges one of the {@link #PATHS}. Lines that the losing side did not change keep the winner's bytes. */
    static Result of(String path, byte @Nullable [] base, byte[] loser, byte[] winner) {
        var merge = new AccountMerge();
        var content = path.equals(USERS)
                ? merge.users(
                        base == null ? null : UserConfig.parse(base), UserConfig.parse(loser), UserConfig.parse(winner))
                : merge.secrets(base == null ? null : lines(base), lines(loser), winner);
        return new Result(content, merge.conflict || base == null);
    }

    /** Returns the items that both sides have, and those that one side has added. */
    private static <T> Set<T> surviving(@Nullable Collection<T> base, Collection<T> loser, Collection<T> winner) {
        return Stream.concat(winner.stream(), loser.stream())
                .filter(item ->
                        (loser.contains(item) && winner.contains(item)) || (base != null && !base.contains(item)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    private byte[] users(@Nullable UserConfig base, UserConfig loser, UserConfig winner) {
        var merged = winner;
        for (var kind : List.of(Kind.USER, Kind.TOKEN, Kind.GROUP, Kind.POOL, Kind.ROLE)) {
            merged = records(merged, kind, base == null ? null : base.entries(kind), loser.entries(kind));
        }
        var present = new LinkedHashSet<>(winner.rules());
        var rules =
                surviving(base == null ? null : Set.copyOf(base.rules()), new LinkedHashSet<>(loser.rules()), present);
        for (var rule : present) {
            merged = rules.contains(rule) ? merged : merged.without(rule);
        }
        for (var rule : rules) {
            merged = present.contains(rule) ? merged : merged.with(rule);
        }
        // Deleting last also removes what the other side has granted to a deleted user, token, group, pool or role.
        for (var kind : Kind.values()) {
            var ours = loser.entries(kind).keySet();
            var theirs = winner.entries(kind).keySet();
            var deleted = new LinkedHashSet<>(ours);
            deleted.addAll(theirs);
            deleted.removeAll(surviving(base == null ? null : base.entries(kind).keySet(), ours, theirs));
            for (var id : deleted) {
                merged = merged.without(kind, id);
            }
        }
        return merged.bytes();
    }

    private UserConfig records(
            UserConfig winner,
            Kind kind,
            @Nullable Map<String, Map<String, String>> base,
            Map<String, Map<String, String>> loser) {
        var merged = winner;
        var present = winner.entries(kind);
        for (var record : loser.entrySet()) {
            var theirs = present.get(record.getKey());
            var before = base == null ? null : base.get(record.getKey());
            var fields = theirs == null ? record.getValue() : fields(before, record.getValue(), theirs);
            if (!fields.equals(theirs) && (theirs != null || before == null)) {
                merged = merged.with(kind, record.getKey(), fields);
            }
        }
        return merged;
    }

    private Map<String, String> fields(
            @Nullable Map<String, String> base, Map<String, String> loser, Map<String, String> winner) {
        var merged = new HashMap<String, String>();
        winner.forEach((name, theirs) -> merged.put(
                name, value(name, base == null ? null : base.get(name), loser.getOrDefault(name, ""), theirs)));
        return merged;
    }

    private String value(String field, @Nullable String base, String loser, String winner) {
        if (loser.equals(winner) || loser.equals(base)) {
            return winner;
        }
        if (winner.equals(base)) {
            return loser;
        }
        if (LIST_FIELDS.contains(field)) {
            conflict |= base == null;
            var before = base == null ? null : UserConfig.words(base);
            return String.join(",", surviving(before, UserConfig.words(loser), UserConfig.words(winner)));
        }
        conflict = true;
        return isStricter(field, loser, winner) ? loser : winner;
    }

    private static boolean isStricter(String field, String value, String other) {
        return switch (field) {
            case "enable" -> other.equals("1");
            case "privsep" -> value.equals("1");
            case "expire" -> expiry(value) < expiry(other);
            default -> false;
        };
    }

    private static long expiry(String seconds) {
        return seconds.matches("[1-9][0-9]{0,17}") ? Long.parseLong(seconds) : Long.MAX_VALUE;
    }

    private byte[] secrets(@Nullable Map<String, String> base, Map<String, String> loser, byte[] content) {
        var winner = lines(content);
        var merged = new LinkedHashMap<String, String>();
        for (var id : surviving(base == null ? null : base.keySet(), loser.keySet(), winner.keySet())) {
            var ours = loser.getOrDefault(id, winner.getOrDefault(id, ""));
            merged.put(id, value("secret", base == null ? null : base.get(id), ours, winner.getOrDefault(id, ours)));
        }
        if (merged.equals(winner)) {
            return content;
        }
        return merged.values().stream()
                .map(line -> line + "\n")
                .collect(Collectors.joining())
                .getBytes(ISO_8859_1);
    }

    /** Returns the lines by their id. A comment is its own id. */
    private static Map<String, String> lines(byte[] content) {
        var lines = new LinkedHashMap<String, String>();
        Arrays.stream(new String(content, ISO_8859_1)
                        .replaceFirst("^" + BYTE_ORDER_MARK, "")
                        .split("[\r\n]+"))
                .map(String::trim)
                .filter(line -> !line.isEmpty())
                .forEach(line -> lines.put(line.startsWith("#") ? line : line.split("[:\\s]", 2)[0], line));
        return lines;
    }
}

package org.quorate.guest.qemu.layout;

import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Tells a VM from an earlier one with the same ID.
 *
 * @param created the {@code ctime} of {@code meta}; {@code -} if there is none
 * @param marks the SMBIOS UUID and the generation ID. MAC addresses are often reused, and count only for a VM without a UUID.
 */
record Fingerprint(String created, Set<String> marks) {
    private static final Pattern CREATED = Pattern.compile("(?<=ctime=)[0-9]{1,18}");
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern MAC = Pattern.compile("\\p{XDigit}{2}(:\\p{XDigit}{2}){5}");

    static Fingerprint of(Map<String, String> settings) {
        var marks = new TreeSet<>(
                find(UUID, settings.getOrDefault("smbios1", "")).limit(1).toList());
        if (marks.isEmpty()) {
            settings.forEach((key, value) -> {
                if (key.startsWith("net")) {
                    find(MAC, value).limit(1).forEach(marks::add);
                }
            });
        }
        find(UUID, settings.getOrDefault("vmgenid", "")).limit(1).forEach(marks::add);
        return new Fingerprint(
                find(CREATED, settings.getOrDefault("meta", "")).findFirst().orElse("-"), marks);
    }

    /** Parses the result of {@link #toString}. */
    static Fingerprint parse(String line) {
        var words = List.of(line.strip().split(" +", -1));
        return new Fingerprint(words.getFirst(), new TreeSet<>(words.subList(1, words.size())));
    }

    private static Stream<String> find(Pattern pattern, String text) {
        return pattern.matcher(text.toLowerCase(Locale.ROOT)).results().map(MatchResult::group);
    }

    /** Returns whether both describe one VM. The operator can change a mark, so one common mark is enough. */
    boolean matches(Fingerprint other) {
        return created.equals(other.created)
                && (marks.equals(other.marks) || !Collections.disjoint(marks, other.marks));
    }

    @Override
    public String toString() {
        return (created + " " + String.join(" ", marks)).strip();
    }
}

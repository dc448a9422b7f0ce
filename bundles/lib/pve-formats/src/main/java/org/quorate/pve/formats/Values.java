package org.quorate.pve.formats;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Parses the booleans and lists that all formats share. */
public final class Values {
    private static final Pattern SEPARATORS = Pattern.compile("[,;\\s]+");

    private Values() {}

    /** Parses 1, on, yes, true, 0, off, no or false in any case. A key without a value is true. Returns empty for any other text. */
    public static Optional<Boolean> bool(String value) {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "", "1", "on", "yes", "true" -> Optional.of(true);
            case "0", "off", "no", "false" -> Optional.of(false);
            default -> Optional.empty();
        };
    }

    /** Splits a list at commas, semicolons and white space. */
    public static List<String> list(String value) {
        return SEPARATORS.splitAsStream(value).filter(item -> !item.isEmpty()).toList();
    }
}

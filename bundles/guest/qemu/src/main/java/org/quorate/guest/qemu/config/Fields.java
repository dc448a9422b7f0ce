package org.quorate.guest.qemu.config;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The parts of a property string. Reading a part consumes it, so that {@link #finish} can refuse every part without a reader. */
final class Fields {
    static final String UUID = "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}";

    private final Map<String, String> values = new TreeMap<>();

    /** Splits a property string. A part without {@code =} is the value of {@code defaultKey}. */
    Fields(String text, String defaultKey) throws InvalidSetting {
        for (var part : text.split(",", -1)) {
            if (part.isBlank()) {
                continue;
            }
            int equals = part.indexOf('=');
            var key = equals < 0 ? defaultKey : part.substring(0, equals).strip();
            var value = part.substring(equals + 1).strip();
            if (key.isEmpty() || value.isEmpty()) {
                throw new InvalidSetting("'" + part.strip() + "' must be KEY=VALUE");
            }
            if (values.put(key, value) != null) {
                throw new InvalidSetting(key + " is given twice; remove one");
            }
        }
    }

    Optional<String> text(String key) {
        return Optional.ofNullable(values.remove(key));
    }

    Optional<String> matching(String key, String pattern, String rule) throws InvalidSetting {
        var value = text(key);
        if (value.isPresent()) {
            matching(key, value.get(), pattern, rule);
        }
        return value;
    }

    Optional<String> choice(String key, String... choices) throws InvalidSetting {
        var value = text(key);
        if (value.isPresent()) {
            oneOf(key, value.get(), List.of(choices));
        }
        return value;
    }

    boolean flag(String key, boolean fallback) throws InvalidSetting {
        var value = text(key);
        return value.isPresent() ? bool(key, value.get()) : fallback;
    }

    int number(String key, int minimum, int maximum, int fallback) throws InvalidSetting {
        var value = text(key);
        return value.isPresent() ? integer(key, value.get(), minimum, maximum) : fallback;
    }

    /** Accepts parts that do not affect the running guest. */
    void ignore(String... keys) {
        List.of(keys).forEach(values::remove);
    }

    /** Accepts unsupported parts if they are switched off. */
    void ignoreIfZero(String... keys) {
        List.of(keys).forEach(key -> values.remove(key, "0"));
    }

    void finish() throws InvalidSetting {
        if (!values.isEmpty()) {
            throw new InvalidSetting(String.join(", ", values.keySet())
                    + (values.size() == 1 ? " is not supported; remove it" : " are not supported; remove them"));
        }
    }

    static String matching(String subject, String value, String pattern, String rule) throws InvalidSetting {
        if (!value.matches(pattern)) {
            throw new InvalidSetting(subject + " must be " + rule + ", not '" + value + "'");
        }
        return value;
    }

    static String oneOf(String subject, String value, List<String> choices) throws InvalidSetting {
        if (!choices.contains(value)) {
            throw new InvalidSetting(
                    subject + " '" + value + "' is not supported; use one of " + String.join(", ", choices));
        }
        return value;
    }

    static boolean bool(String subject, String value) throws InvalidSetting {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "1", "on", "yes", "true" -> true;
            case "0", "off", "no", "false" -> false;
            default -> throw new InvalidSetting(subject + " must be 0 or 1, not '" + value + "'");
        };
    }

    static int integer(String subject, String value, int minimum, int maximum) throws InvalidSetting {
        if (!value.matches("[0-9]{1,9}") || Integer.parseInt(value) < minimum || Integer.parseInt(value) > maximum) {
            throw new InvalidSetting(
                    subject + " must be a whole number from " + minimum + " to " + maximum + ", not '" + value + "'");
        }
        return Integer.parseInt(value);
    }
}

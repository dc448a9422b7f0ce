package org.quorate.guest.lxc;

import java.net.InetAddress;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.quorate.pve.formats.FormatException;
import org.quorate.pve.formats.PropertyString;

/** Validates the values of a configuration. What passes contains no line break, so it is safe in a generated file. */
final class Syntax {
    private static final String LABEL = "[A-Za-z0-9](?:[A-Za-z0-9-]{0,61}[A-Za-z0-9])?";
    private static final Pattern DNS_NAME = Pattern.compile(LABEL + "(?:\\." + LABEL + "){0,126}\\.?");

    private Syntax() {}

    static Map<String, String> properties(PropertyString format, String text) throws SettingException {
        try {
            return format.parse(text);
        } catch (FormatException e) {
            throw new SettingException(String.valueOf(e.getMessage()));
        }
    }

    static String matching(String name, String value, String pattern, String rule) throws SettingException {
        if (!value.matches(pattern)) {
            throw new SettingException(name + " must be " + rule);
        }
        return value;
    }

    static String oneOf(String name, String value, String... choices) throws SettingException {
        if (!List.of(choices).contains(value)) {
            throw new SettingException(name + " must be one of " + String.join(", ", choices));
        }
        return value;
    }

    static long number(String name, String value, long minimum, long maximum) throws SettingException {
        if (!value.matches("[0-9]{1,18}") || Long.parseLong(value) < minimum || Long.parseLong(value) > maximum) {
            throw new SettingException(name + " must be a whole number from " + minimum + " to " + maximum);
        }
        return Long.parseLong(value);
    }

    static boolean flag(String name, String value) throws SettingException {
        return switch (value.toLowerCase(Locale.ROOT)) {
            case "1", "on", "yes", "true" -> true;
            case "0", "off", "no", "false" -> false;
            default -> throw new SettingException(name + " must be 0 or 1");
        };
    }

    /** Returns an optional flag of a property string, which is off by default. */
    static boolean flag(Map<String, String> values, String name) throws SettingException {
        return flag(name, values.getOrDefault(name, "0"));
    }

    /** Refuses the named parts of a property string, unless they are turned off. */
    static void refuse(Map<String, String> values, String... names) throws SettingException {
        for (var name : names) {
            if (!values.getOrDefault(name, "0").equals("0")) {
                throw unsupported(name);
            }
        }
    }

    static SettingException unsupported(String name) {
        return new SettingException(name + " is not supported; remove it");
    }

    static String dnsName(String name, String value) throws SettingException {
        if (value.length() > 255 || !DNS_NAME.matcher(value).matches()) {
            throw new SettingException(name + " must be a DNS name, such as web.example.com");
        }
        return value;
    }

    /** Validates an address of the given IP version, 4 or 6. */
    static String address(String name, String value, int version) throws SettingException {
        var rule = "an IPv" + version + " address";
        matching(
                name,
                value,
                version == 4 ? "((0|[1-9][0-9]*)\\.){3}(0|[1-9][0-9]*)" : "[0-9A-Fa-f]*:[0-9A-Fa-f:.]+",
                rule);
        try {
            InetAddress.ofLiteral(value);
        } catch (IllegalArgumentException _) {
            throw new SettingException(name + " must be " + rule);
        }
        return value;
    }

    /** Splits a list at commas, semicolons and spaces. */
    static List<String> list(String value) {
        return Stream.of(value.split("[,; ]+")).filter(part -> !part.isEmpty()).toList();
    }
}

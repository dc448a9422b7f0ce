package org.quorate.cli.report;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;

import jakarta.json.JsonException;
import jakarta.json.spi.JsonProvider;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Masks all values of a configuration file except those of allowed keys, and registers the masked ones with the redactor. Comments
 * are masked too. The filters do not parse, so they work on invalid files, and they keep line numbers.
 */
record ConfigFilter(Redactor redactor) {
    private static final Set<String> FENCE_KEYS =
            Set.of("node", "ip", "ipaddr", "ipport", "plug", "port", "delay", "method", "lanplus", "cipher", "privlvl");

    private static final Set<String> SECTION_KEYS = Set.of(
            "state",
            "agent",
            "group",
            "max_restart",
            "max_relocate",
            "failback",
            "resources",
            "nodes",
            "affinity",
            "strict",
            "disable",
            "restricted",
            "nofailback",
            "server",
            "port",
            "proto",
            "influxdbproto",
            "mtu",
            "timeout");

    /** The text settings of the built-in bundles. A plugin can declare any key as a password. */
    private static final Set<String> SETTING_KEYS =
            Set.of("synchronous", "group", "folder", "root", "pids", "watchdog", "trust.store");

    private static final String QUOTED = "\"(?:[^\"\\\\\\n]++|\\\\.)*+\"";
    private static final Pattern FENCE_WORD = Pattern.compile("(?:" + QUOTED + "|'[^'\\n]*+'|\\S)++");
    private static final Pattern SECTION_LINE = Pattern.compile("(\\s*)([\\w.-]+)(:?\\s*)(.*)", Pattern.DOTALL);
    private static final Pattern JSON_TOKEN = Pattern.compile(
            "//[^\\n]*+|/\\*(?s:.*?)(?:\\*/|\\z)|(" + QUOTED + ")(\\s*+:)?|\"[^\\n]*+|[^\\s{}\\[\\],:\"]++");
    private static final Pattern JSON_LITERAL = Pattern.compile("true|false|null|-?[0-9][0-9.eE+-]*");

    private interface LineFilter {
        String apply(String line);
    }

    private static String byLine(String text, LineFilter filter) {
        return text.lines()
                .map(line -> line.stripLeading().startsWith("#") ? "# " + Redactor.MASK : filter.apply(line))
                .collect(Collectors.joining("\n", "", "\n"));
    }

    private String mask(String key, String value) {
        redactor.addOption(key, value);
        if (value.matches("([\"']).*\\1")) {
            redactor.addOption(key, value.substring(1, value.length() - 1).replaceAll("\\\\(.)", "$1"));
            redactor.addOption(key, value.substring(1, value.length() - 1));
        }
        return Redactor.MASK;
    }

    /** Filters {@code corosync.conf}, whose only secret is an inline key. */
    String corosync(String text) {
        return byLine(
                text,
                line -> Pattern.compile("(\\bkey\\s*:\\s*)(.*)", Pattern.DOTALL)
                        .matcher(line)
                        .replaceAll(match -> "$1" + mask("key", match.group(2).strip())));
    }

    /** Filters {@code ha/fence.cfg}. */
    String fence(String text) {
        return byLine(text, line -> {
            var words =
                    FENCE_WORD.matcher(line).results().map(MatchResult::group).toList();
            int positional = line.stripLeading().startsWith("device")
                    ? 3
                    : line.stripLeading().startsWith("connect") ? 2 : 0;
            var result = new ArrayList<String>();
            for (var word : words) {
                var pair = word.split("=", 2);
                if (word.startsWith("#")) {
                    break;
                } else if (pair.length == 2 && pair[0].matches("[\\w-]+")) {
                    result.add(FENCE_KEYS.contains(pair[0]) ? word : pair[0] + "=" + mask(pair[0], pair[1]));
                } else {
                    result.add(result.size() < positional || FENCE_KEYS.contains(word) ? word : mask("", word));
                }
            }
            return String.join(" ", result);
        });
    }

    /** Filters a file in Proxmox VE's section format, such as {@code ha/resources.cfg}. */
    String sections(String text) {
        return byLine(text, line -> {
            var parts = SECTION_LINE.matcher(line.stripTrailing());
            if (line.isBlank() || line.matches("[\\w-]+:\\s*[\\w.:-]+\\s*")) {
                return line;
            } else if (!parts.matches() || parts.group(3).isEmpty()) {
                return mask("", line.strip());
            }
            var key = parts.group(2);
            return SECTION_KEYS.contains(key)
                    ? line
                    : parts.group(1) + key + parts.group(3) + mask(key, parts.group(4));
        });
    }

    /** Registers the secrets of a {@code .cfg} file of a plugin. */
    void properties(String text) {
        text.lines()
                .map(line -> line.strip().split("\\s*[=:\\s]\\s*", 2))
                .filter(pair -> pair.length == 2 && !pair[0].startsWith("#"))
                .forEach(pair -> setting(pair[0], pair[1]));
    }

    /**
     * Filters settings in JSON.
     *
     * @param pid of a file that holds the keys of one PID; empty for a file that holds one object per PID
     */
    String settings(String text, String pid) {
        var result = new StringBuilder();
        var tokens = JSON_TOKEN.matcher(text);
        var owner = pid;
        var key = "";
        while (tokens.find()) {
            var token = tokens.group();
            if (tokens.group(2) != null) {
                key = unquote(tokens.group(1)).split(":", 2)[0];
                if (pid.isEmpty()
                        && tokens.end() < text.length()
                        && text.substring(tokens.end()).stripLeading().startsWith("{")) {
                    owner = key;
                }
            } else if (token.startsWith("//") || token.startsWith("/*")) {
                token = token.replaceAll("[^\\n]+", "// " + Redactor.MASK);
            } else if (!(owner.startsWith("org.quorate.") && SETTING_KEYS.contains(key))) {
                token = setting(key, tokens.group(1) == null ? token : unquote(token))
                        ? "\"" + Redactor.MASK + "\""
                        : token;
            }
            tokens.appendReplacement(result, Matcher.quoteReplacement(token));
        }
        return tokens.appendTail(result).toString();
    }

    /** Registers a value if it may be secret, and returns whether it did. */
    private boolean setting(String key, String value) {
        boolean isPlain = value.isEmpty() || (JSON_LITERAL.matcher(value).matches() && !Redactor.isSecretName(key));
        if (!isPlain) {
            mask(key, value);
        }
        return !isPlain;
    }

    private static String unquote(String quoted) {
        var utf8 = new String(quoted.getBytes(ISO_8859_1), UTF_8);
        try (var parser = JsonProvider.provider().createParser(new StringReader(utf8))) {
            parser.next();
            return Redactor.text(parser.getString().getBytes(UTF_8));
        } catch (JsonException _) {
            return quoted.substring(1, quoted.length() - 1);
        }
    }
}
